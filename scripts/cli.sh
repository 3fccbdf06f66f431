# Hands commands to the command line, the Java program of the module cli.

CLI_COMMANDS='wallet pay payout move-in redeem faucet balance history statement payment receipt asset issue freeze unfreeze admit reclaim revoke guardian card charge earn refund sales contact key approval validators clock completion'
# The other commands of ./rensa, for completion.
CLI_OTHER_COMMANDS='up demo logs kill start down reset genesis validator-key verify backup restore node images native kind minikube publish install test fuzz bench chart archive release jdk help'

# Whether these arguments of ./rensa are for the command line.
cli_owns() {
    [ "${1:-}" != --yes ] || shift
    [ "${1:-}" != help ] || shift
    case ${1:-} in
        '' | *' '*) return 1 ;;
        --json | --wallet-url* | --node-url*) return 0 ;;
        status) [ -n "${RENSA_WALLET_URL:-}" ] || { [ $# -gt 1 ] && [ "$*" != 'status --yes' ]; } ;;
        *) case " $CLI_COMMANDS " in *" $1 "*) ;; *) return 1 ;; esac ;;
    esac
}

# Replaces this shell. It builds a missing program, and leaves the search for newer sources to ./rensa up.
cli_run() {
    archive_check cli
    home_check_readable
    jdk_use >&2
    build_wait
    [ -e "$(build_artifact cli)" ] || build_alone cli_build >&2 || exit
    export RENSA_HOME=$home RENSA_SCRIPT=$root/rensa RENSA_SCRIPT_COMMANDS=$CLI_OTHER_COMMANDS
    exec sh "$root/cli/target/rensa-cli/rensa" "$@"
}

# Another command may have built it meanwhile.
cli_build() {
    [ ! -e "$(build_artifact cli)" ] || return 0
    say "Building the command line …"
    build_product --projects cli --also-make || fail "The build failed."
}

# cli_run in a shell of its own.
cli_run_here() {
    (cli_run "$@")
}

# Records the launcher's class archive while the services start, so that the first command is fast too.
cli_prepare() {
    sh "$root/cli/target/rensa-cli/rensa" --prepare || true
}
