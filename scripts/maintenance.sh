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
    case $#:${2:-}:${4:-} in
        1:: | 3:--from: | 4:--from:--hold) ;;
        *) fail "Usage: ./rensa backup FOLDER [--from URL[,URL] [--hold]]" ;;
    esac
    settings_load
    jdk_use
    maintenance_trust
    genesis_run backup "$1" --from "${3:-$(service_url node-1)}" "${@:4}"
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

# Fails unless the backup has all blocks of the node that continue it.
maintenance_save_newer() {
    local output
    say "Saving the newer blocks of $1 …"
    output=$(maintenance_run "$1" backup "$2" 2>&1) || case $output in
        *'The node has only '* | *'another history'* | *'history that was lost'*) output="$1 adds nothing to the backup." ;;
        *)
            say "$output" >&2
            say "Nothing was restored, because $1 may have newer payments that could not be added to the backup." >&2
            say "If the backup is damaged or of another network, keep all chains and use another backup." >&2
            fail "If the chain of $1 is damaged, move $home/$1/chain away. Payments that only this node has are then lost."
            ;;
    esac
    say "$output"
}

# The whole restore. It deletes no chain, and leaves them as they were if the backup cannot be restored.
maintenance_restore() {
    local folder running name output aside names=
    [ $# -eq 1 ] || { [ $# -eq 2 ] && [ "$2" = --all ]; } || fail "Usage: ./rensa restore FOLDER [--all]"
    [ -n "$(genesis_file)" ] || fail "$home holds no quorum network. Create it with ./rensa up --genesis FILE, then see docs/backup.md."
    folder=$(maintenance_path "$1")
    [ -d "$folder" ] || fail "There is no folder $1."
    [ -r "$folder/genesis.json" ] || fail "$1 is not a backup: it has no genesis.json."
    settings_load
    running=$(process_running)
    for name in "$home"/node-[1-9]; do
        [ ! -d "$name/chain" ] || names="$names ${name##*/}"
    done
    if [ -n "$running$names" ]; then
        confirm "Stop the network, and replace its ledger by the backup? Later payments that no node has are lost." \
            || fail "Nothing was restored."
        network_down >/dev/null
        [ -z "$running" ] || say "The network is stopped. If the restore fails, ./rensa up starts it again."
    fi
    for name in $names; do
        maintenance_save_newer "$name" "$folder"
    done
    aside=chain.before-$(date +%Y%m%d-%H%M%S)
    [ ! -d "$home/node-1/chain" ] || mv "$home/node-1/chain" "$home/node-1/$aside"
    say "Restoring the chain of node-1 …"
    RENSA_LAB_ENABLED=$(settings_lab)
    export RENSA_LAB_ENABLED
    if ! output=$(maintenance_run node-1 restore "$folder" "${@:2}"); then
        [ ! -d "$home/node-1/$aside" ] || mv "$home/node-1/$aside" "$home/node-1/chain"
        exit 1
    fi
    printf '%s\n' "${output##*rensa.trusted-block=}" >"$(maintenance_restored_file)"
    for name in $names; do
        [ "$name" = node-1 ] || mv "$home/$name/chain" "$home/$name/$aside"
    done
    say "$output"
    [ -z "$names" ] || say "The former chains are in $home/node-*/$aside. Delete them when you no longer need them."
    case $output in
        *'Beginning with the state'*) say "The restored chain lacks older blocks, so their sales have no receipts and no refunds. --all restores every block of the backup." ;;
    esac
    say "./rensa up gives this setting to the nodes of $home."
    unset RENSA_LAB_ENABLED
    [ -z "$running" ] || network_up
}
