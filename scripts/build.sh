# Builds what runs, when the sources are newer than it.

# Only an unpacked archive has this file.
build_has_sources() {
    [ ! -e "$root/VERSION" ]
}

build_artifact() {
    case $1 in
        cli) printf '%s' "$root/cli/target/rensa-cli/lib/rensa-cli.jar" ;;
        testing/network-tests) printf '%s' "$root/testing/network-tests/target/classes" ;;
        testing/benchmarks) printf '%s' "$root/testing/benchmarks/target/lib/embedded-postgres.jar" ;;
        *) printf '%s' "$root/$1/target/quarkus-app/quarkus-run.jar" ;;
    esac
}

# Takes a service, such as node.
build_native_artifact() {
    set -- "$root/$1-service"/target/*-runner
    printf '%s' "$1"
}

# The first source that passes the given tests of find. The first argument names modules, separated by spaces.
build_sources() {
    local module paths=("$root/pom.xml" "$root/libs/service-base/src/pages")
    for module in libs/{protocol,host,service-base,client,transport} $1; do
        paths+=("$root/$module"/{pom.xml,src/main})
    done
    shift
    find "${paths[@]}" "$@" -print | head -n 1
}

# Maven leaves an artifact alone whose inputs only look newer, so the last successful build counts beside its date. Folders count
# too: a file that was deleted is seen in its folder's date alone.
# With the argument benchmarks that module counts too, and network-tests, which it uses.
build_is_stale() {
    local module artifact stamp=$home/built${1:+-$1}
    local modules="node-service wallet-service explorer-service cli ${1:+testing/network-tests testing/$1}"
    build_has_sources || return 1
    for module in $modules; do
        artifact=$(build_artifact "$module")
        [ -e "$artifact" ] || return 0
        [ -e "$stamp" ] || stamp=$artifact
    done
    # Usually nothing has changed, and one search shows that.
    [ -n "$(build_sources "$modules" -newer "$stamp")" ] || return 1
    for module in $modules; do
        [ -z "$(build_sources "$module" -newer "$(build_artifact "$module")" -newer "$stamp")" ] || return 0
    done
    return 1
}

build_if_needed() {
    build_wait_for_lock
    build_is_stale "$@" || return 0
    build_alone build_if_still_needed "$@" || exit
}

# Another command may have built meanwhile.
build_if_still_needed() {
    build_is_stale "$@" || return 0
    build_check_nothing_runs
    build_forget_deleted
    local began=$SECONDS
    say "Building …"
    mkdir -p "$home"
    touch "$home/built.new"
    # Jars that stay on this machine are written and read faster without compression.
    build_product -Dquarkus.package.jar.compress=false ${1:+"-P$1"} || fail "The build failed."
    mv "$home/built.new" "$home/built${1:+-$1}"
    say "Built in $((SECONDS - began)) s."
}

# Takes the checkout's lock until this shell ends or is replaced. The programs that it starts, such as tests, may build too.
# Each holder has a file of its own, so nobody who removes the file of a dead process can remove that of a live one.
build_hold() {
    local id
    # bash 3.2 has no BASHPID.
    id=$(exec sh -c 'echo $PPID')
    build_ticket=$root/target/builders/$(build_owner "$id").${1:-command}
    while [ ! -e "$build_ticket" ]; do
        build_wait_for_lock
        # In a folder that cannot be written, Maven names the cause.
        { mkdir -p "${build_ticket%/*}" && touch "$build_ticket"; } 2>/dev/null || return 0
        if build_holder >/dev/null; then
            # Two have come at once. Both step back, for different times.
            rm -f "$build_ticket"
            sleep "0.$(((RANDOM + id) % 10))"
        fi
    done
}

# Runs one step while it holds the lock. The shell of its own outlives a killed ./rensa, as Maven does.
build_alone() (
    build_hold step
    trap 'rm -f "$build_ticket"' EXIT
    "$@"
)

# The number of another process that holds the lock; fails if there is none. The argument command leaves out single steps.
build_holder() {
    local ticket owner
    for ticket in "$root"/target/builders/*"${1:-}"; do
        [ -e "$ticket" ] || continue
        owner=${ticket##*/}
        if [ "${owner%.*}" != "$(build_owner "${owner%%-*}")" ]; then
            rm -f "$ticket" 2>/dev/null || true
        elif ! build_descends_from "${owner%%-*}"; then
            printf '%s' "${owner%%-*}"
            return 0
        fi
    done
    return 1
}

# Identifies a process. Its number alone does not, because the system reuses numbers.
build_owner() {
    local sum
    sum=$({ build_process_command "$1" && cut -d ' ' -f 22 "/proc/$1/stat" || LC_ALL=C TZ=UTC ps -o lstart= -p "$1"; } 2>/dev/null | cksum)
    printf '%s' "$1-${sum%% *}"
}

# Whether the given process is this shell or has started it. A variable would not do, because some tests clear the environment.
build_descends_from() {
    local id stat
    id=$(exec sh -c 'echo $PPID')
    while [ "$id" != "$1" ]; do
        [ "${id:-0}" -gt 1 ] || return 1
        if [ -d /proc/self ]; then
            { read -r stat <"/proc/$id/stat"; } 2>/dev/null || return 1
            stat=${stat##*) ? }
            id=${stat%% *}
        else
            id=$(ps -o ppid= -p "$id" | tr -d ' ')
        fi
    done
}

# The command line of a process, ended by a space; nothing once it has ended.
build_process_command() {
    if [ -d /proc/self ]; then
        { tr '\0' ' ' <"/proc/$1/cmdline"; } 2>/dev/null || true
    else
        ps -ww -o command= -p "$1" | sed 's/$/ /' || true
    fi
}

build_wait_for_lock() {
    local holder
    holder=$(build_holder) || return 0
    say "Waiting for the build that another ./rensa command has started (process $holder) …" >&2
    with_progress "the other build still runs" build_await_no_holder
}

build_await_no_holder() {
    while build_holder >/dev/null; do sleep 1; done
}

# For commands that build nothing. They do not wait for tests or images, which may take an hour.
build_wait() {
    build_holder command >/dev/null || build_wait_for_lock
}

# Packages only what runs. Tests and static checks are neither run nor downloaded.
build_product() {
    build_maven "$@" --threads 1C -Dmaven.test.skip -Dunchecked package
}

# For commands that delete files before Maven runs, or use its results afterwards.
build_prepare() {
    build_hold
    build_check_nothing_runs
    build_forget_deleted
}

build_check_nothing_runs() {
    ! build_network_runs \
        || fail "The running network uses the files that would be rebuilt. Stop it first: $build_stop_command."
}

# Records in the checkout that the network of this folder runs on its jars. Root's files would hinder the checkout's owner.
build_note_network() {
    local sum
    build_has_sources && [ -O "$root" ] || return 0
    sum=$(printf '%s' "$home" | cksum)
    { mkdir -p "$root/target/networks" && printf '%s' "$home" >"$root/target/networks/${sum%% *}"; } 2>/dev/null || true
}

# Whether the network of this or of another folder runs on the jars. Sets build_stop_command.
build_network_runs() {
    local record folder
    build_stop_command='./rensa down'
    ! build_folder_runs "$home" '' || return 0
    for record in "$root"/target/networks/*; do
        folder=$(cat "$record" 2>/dev/null) && [ -n "$folder" ] || continue
        # Another checkout may have started it since. The command line with an AOT cache names no jar.
        if build_folder_runs "$folder" "$root/" || build_folder_runs "$folder" -XX:AOTCache=; then
            build_stop_command="RENSA_HOME=$(printf '%q' "$folder") ./rensa down"
            return 0
        fi
        # A first start creates its folder after the record.
        [ -d "$folder" ] || find "$record" -user "$UID" -mmin +1 -delete 2>/dev/null || true
    done
    return 1
}

# Takes a folder, and a text that the command line must contain. After a restart of the machine, a service's number may
# belong to another program.
build_folder_runs() {
    local file id line
    for file in "$1"/run/*.pid; do
        id=$(cat "$file" 2>/dev/null) && [ -n "$id" ] || continue
        line=$(build_process_command "$id")
        [[ $line != *-Drensa.*data-dir=* || $line != *"$2"* ]] || return 0
    done
    return 1
}

# Maven copies resources and takes none away: a template or a migration that was deleted since the last build would be built in again.
build_forget_deleted() {
    local module part left
    for module in libs/protocol libs/service-base node-service wallet-service explorer-service; do
        for part in main:classes test:test-classes; do
            left=$(build_left_over "$root/$module/src/${part%:*}/resources" "$root/$module/target/${part#*:}")
            if [ -n "$left" ]; then
                say "$module is built from scratch, because its last build contains a file that its sources no longer have: ${left#./}"
                rm -rf "$root/$module/target"
            fi
        done
    done
}

# The first file beside the classes that is not one of the resources any more; nothing if all are.
build_left_over() {
    [ -d "$2" ] || return 0
    (cd "$2" && find . -type f ! -name '*.class' -print) | while read -r file; do
        if [ ! -e "$1/$file" ] && [ ! -e "$root/libs/service-base/src/pages/$file" ]; then
            printf '%s' "$file"
            break
        fi
    done
}

# The targets are test classes of the node; Maven fetches Jazzer the first time. What is found stays in fuzz/ of RENSA_HOME.
build_fuzz() {
    jdk_use
    build_maven -Dunchecked -Pfuzz -pl node-service -am process-test-classes || fail "The build failed."
    mkdir -p "$home/fuzz"
    exec "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED \
        "-Drensa.root=$root" \
        -cp "$root/node-service/target/test-classes:$root/node-service/target/classes:$(cat "$root/node-service/target/fuzz.classpath")" \
        dev.rensa.node.fuzz.FuzzRun "$home/fuzz" "$@"
}
