# Work on the data of a node that is stopped: checking its store, its chain as a file. Backup and restore.

maintenance() {
    local command=${1:-} name=${2:-} file=
    case $command in
        verify)
            [ $# -eq 2 ] || { [ $# -eq 3 ] && [ "$3" = --signatures ]; } \
                || fail "Usage: ./rensa node verify NAME [--signatures]"
            ;;
        export | import | backup)
            [ $# -eq 3 ] || fail "Usage: ./rensa node $command NAME FILE"
            file=$(maintenance_path "$3")
            ;;
        *) fail "node has no command '$command'. There are: verify, export, import, backup." ;;
    esac
    if [ "$command" = verify ]; then
        shift 2
        maintenance_run "$name" verify "$@"
    else
        maintenance_run "$name" "$command" "$file"
    fi
}

maintenance_path() {
    case $1 in
        /*) printf '%s' "$1" ;;
        *) printf '%s' "$PWD/$1" ;;
    esac
}

# Replaces this shell with a command of the node's program, on the data of a stopped node.
maintenance_run() {
    local name=$1
    shift
    network_check_name "$name"
    case $name in
        node-*) ;;
        *) fail "$name is not a node." ;;
    esac
    ! process_id "$name" >/dev/null || fail "$name is running. Stop it first: ./rensa down, or ./rensa kill $name."
    home_check_writable
    [ -e "$(build_artifact node-service)" ] || fail "node-service is not built. Run ./rensa up once, or ./mvnw package -DskipTests."
    jdk_use
    mkdir -p "$(process_data "$name")"
    maintenance_trust
    unset RENSA_HOME RENSA_JDK_SEARCH RENSA_JDK_URL
    cd "$(process_data "$name")" || exit 1
    if [ -n "$(genesis_file)" ]; then
        RENSA_GENESIS_FILE=$(genesis_file)
        export RENSA_GENESIS_FILE
    fi
    exec "$JAVA_HOME/bin/java" -Xmx512m -XX:+UseCompactObjectHeaders --enable-native-access=ALL-UNNAMED \
        --sun-misc-unsafe-memory-access=allow "$(process_mark "$name")" -jar "$(build_artifact node-service)" "$@"
}

# A folder is a backup, anything else a receipt.
maintenance_verify() {
    case ${1:-} in
        '' | -*) ;;
        *) [ -e "$1" ] || fail "$1 does not exist. Give the file of a receipt, or the folder of a backup." ;;
    esac
    jdk_use
    if [ ! -d "${1:-}" ]; then
        case " $* " in
            *' --genesis'[=\ ]* | *' -h '* | *' --help '* | '  ') ;;
            *)
                [ -n "$(genesis_file)" ] || fail "Name the genesis document of the receipt's network: ./rensa verify FILE --genesis genesis.json"
                say "Verifying with the genesis of this machine's network, $(genesis_file)." >&2
                set -- "$@" --genesis "$(genesis_file)"
                ;;
        esac
        genesis_run receipt "$@"
        return
    fi
    [ $# -eq 1 ] || { [ $# -eq 3 ] && [ "$2" = --genesis ]; } || fail "Usage: ./rensa verify FOLDER [--genesis FILE]"
    [ $# -eq 1 ] || export RENSA_GENESIS_FILE=$3
    RENSA_DATA_DIR=$(mktemp -d)
    export RENSA_DATA_DIR
    trap 'rm -rf "$RENSA_DATA_DIR"' EXIT
    maintenance_trust
    genesis_run verify "$1"
}

maintenance_backup() {
    [ $# -eq 1 ] || { [ $# -eq 3 ] && [ "$2" = --from ]; } || fail "Usage: ./rensa backup FOLDER [--from URL]"
    settings_load
    jdk_use
    maintenance_trust
    genesis_run backup "$1" --from "${3:-$(service_url node-1)}"
}

# The value of rensa.trusted-block that the last restore has printed. Every node starts with it.
maintenance_restored_file() {
    printf '%s' "$(genesis_folder)/trusted-block"
}

# Gives that value to a command, unless the caller has set the variable. An empty one means no trusted block.
maintenance_trust() {
    [ -z "${RENSA_TRUSTED_BLOCK+set}" ] || return 0
    [ -r "$(maintenance_restored_file)" ] || return 0
    RENSA_TRUSTED_BLOCK=$(cat "$(maintenance_restored_file)")
    export RENSA_TRUSTED_BLOCK
}

# Restores into node-1. The other nodes download the chain from it.
maintenance_restore() {
    local output
    [ $# -eq 1 ] || fail "Usage: ./rensa restore FOLDER"
    [ -n "$(genesis_file)" ] || fail "$home holds no quorum network. Create it with ./rensa up --genesis FILE, then see docs/backup.md."
    [ -z "$(process_running)" ] || fail "The network is running. Stop it first: ./rensa down."
    say "Restoring the chain of node-1 …"
    settings_load
    RENSA_LAB_ENABLED=$(settings_lab)
    export RENSA_LAB_ENABLED
    output=$(maintenance_run node-1 restore "$(maintenance_path "$1")") || exit
    printf '%s\n' "${output##*rensa.trusted-block=}" >"$(maintenance_restored_file)"
    say "$output"
    say "./rensa up gives this setting to the nodes of $home."
}
