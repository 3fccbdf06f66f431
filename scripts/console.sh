# How the script speaks: plain sentences on the terminal, failures on standard error.

say() {
    printf '%s\n' "$*"
}

# Ends the script. One sentence that says what was wrong, and one that says what to do.
fail() {
    printf '%s\n' "$*" >&2
    exit 1
}

# How long a step may stay silent.
CONSOLE_SILENT_SECONDS=5

# Takes a phrase and a command. Repeats the phrase on standard error while the command runs, and returns its status.
# The command runs in this shell, so it can set variables.
with_progress() {
    local phrase=$1 status=0 reporter
    shift
    console_report "$phrase" </dev/null >/dev/null &
    reporter=$!
    "$@" || status=$?
    # A shell that has only just started may lose another signal, or run this shell's traps.
    { kill -KILL "$reporter" && wait "$reporter"; } 2>/dev/null || true
    return "$status"
}

# A background process ignores Ctrl+C, so this one ends when the script has ended.
# The pauses grow to half a minute, so that a wait of hours does not fill the screen.
console_report() {
    local began=$SECONDS due=$CONSOLE_SILENT_SECONDS waited
    while (exec sleep 1) 2>/dev/null && kill -0 $$ 2>/dev/null; do
        waited=$((SECONDS - began))
        [ "$waited" -ge "$due" ] || continue
        say "  $1 … $waited s" >&2
        due=$((waited + CONSOLE_SILENT_SECONDS + (waited < 500 ? waited / 20 : 25)))
    done
}

# Asks until the end of the input, which counts as no: a script that nobody watches agrees to nothing.
confirm() {
    [ "$assume_yes" = no ] || return 0
    printf '%s [y/N] ' "$1"
    local answer=
    read -r answer || printf '\n'
    case $answer in
        y | Y | yes | Yes) return 0 ;;
        *) return 1 ;;
    esac
}

# Prints a command so that a person can paste it into a shell.
quoted() {
    local word separator=''
    for word in "$@"; do
        case $word in
            '' | *[!A-Za-z0-9_./:=,@+-]*) word="'$(printf '%s' "$word" | sed "s/'/'\\\\''/g")'" ;;
        esac
        printf '%s%s' "$separator" "$word"
        separator=' '
    done
}
