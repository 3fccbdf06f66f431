# The programs that ./rensa test all needs beside a JDK. Tests that lack theirs are skipped, and the report says so.

# Takes the arguments of ./rensa test. It installs Debian's packages only as root, and only after a yes.
test_tools_install() {
    local missing=
    [ -x /usr/sbin/dnsmasq ] || missing="$missing dnsmasq-base"
    [ -n "${RENSA_CHROMIUM:-}" ] || [ -x /usr/bin/chromium-headless-shell ] || [ -x /usr/bin/chromium ] \
        || missing="$missing chromium-headless-shell"
    command -v jq >/dev/null || missing="$missing jq"
    command -v zsh >/dev/null || missing="$missing zsh"
    command -v wrk >/dev/null || missing="$missing wrk"
    command -v rclone >/dev/null || missing="$missing rclone"
    command -v softhsm2-util >/dev/null || missing="$missing softhsm2"
    command -v pkcs11-tool >/dev/null || missing="$missing opensc"
    command -v promtool >/dev/null || missing="$missing prometheus"
    command -v shellcheck >/dev/null || missing="$missing shellcheck"
    [ "$(uname -s)" != Linux ] || PATH=$PATH:/usr/sbin command -v ip >/dev/null || missing="$missing iproute2"
    [ "$(uname -s)" != Linux ] || command -v systemd-analyze >/dev/null || missing="$missing systemd"
    case ${what:-} in
        all | long)
            command -v patroni >/dev/null || missing="$missing patroni python3-etcd"
            command -v etcd >/dev/null || missing="$missing etcd-server"
            ls /usr/lib/postgresql/*/bin/pg_rewind >/dev/null 2>&1 || missing="$missing postgresql"
            ;;
    esac
    case " $* " in
        *" -Dcontainers=true "*) (images_program) >/dev/null 2>&1 || missing="$missing podman runc netavark aardvark-dns iptables" ;;
    esac
    # shellcheck disable=SC2086
    [ -z "$missing" ] || test_tools_offer $missing || case " $* " in
        *" --strict "*) fail "--strict needs all of them." ;;
        *) say "The tests and checks that need them are skipped." ;;
    esac
    # These two go into RENSA_HOME. Tests that run at once would each download them.
    kubetools_find || say "The tests of the chart are skipped."
    # The generators take a minute to install, and only a test with the tag long uses them.
    case ${what:-} in ci | with-ci) return 0 ;; esac
    clienttools_find || say "The tests of generated clients are skipped."
}

test_tools_offer() {
    say "These programs are missing: $*. On Debian: apt install $*"
    [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null && test_tools_agreed || return 1
    say "Installing $* …"
    test_tools_apt "$@" || { apt-get update >/dev/null 2>&1 && test_tools_apt "$@"; } || { say "apt-get failed." && return 1; }
}

# A job in the background would stop at the question, so only the terminal's foreground job is asked.
test_tools_agreed() {
    [ "$assume_yes" = yes ] || { [ -t 0 ] && ps -o stat= -p $$ | grep -q + && confirm "Install them?"; }
}

test_tools_apt() {
    apt-get install -y --no-install-recommends "$@" >/dev/null 2>&1
}
