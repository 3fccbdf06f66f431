# Builds and starts the command line, the Java program of the module cli.

# Replaces this shell. Takes the name of the command, and then all arguments.
cli_run() {
    local command=$1
    shift
    [ "$command" != up ] || jdk_find >/dev/null 2>&1 || cli_note_first_start "$@"
    jdk_use >&2
    build_wait
    export RENSA_HOME=$home RENSA_SCRIPT=$root/rensa
    case $command in
        up) cli_build_network "$@" ;;
        genesis | validator-key | owner-key | backup | verify)
            [ -e "$(build_artifact node-service)" ] || build_if_needed >&2
            ;;
        # It needs the node of this release.
        restore) [ "$(build_artifact node-service)" -nt "$root/cli/src/main/bin/rensa" ] || build_if_needed >&2 ;;
        # It plays on this machine's network.
        demo) unset RENSA_WALLET_URL ;;
    esac
    cli_is_usable || build_alone cli_build_if_unusable >&2 || exit
    case $command in up | start | units) build_note_network ;; esac
    cli_start "$command" "$@"
}

cli_start() {
    local variable
    case $1 in
        up | start | demo | down | kill | logs | reset | genesis | validator-key | owner-key | \
            backup | restore | node | units)
            # These options are meant for the services. The command line passes them on.
            for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
                [ -z "${!variable:-}" ] || export "RENSA_SERVICE_$variable=${!variable}"
                unset "$variable"
            done
            ;;
    esac
    # Some other shells drop variables with a dot in their names, which may be settings.
    exec "$BASH" "$root/cli/target/rensa-cli/rensa" "${@:2}"
}

# Only ./rensa up looks for newer sources, so a network can be stopped while they do not compile. But a build with another
# launcher belongs to another release, and may lack the command.
cli_is_usable() {
    local source=$root/cli/src/main/bin/rensa built=$root/cli/target/rensa-cli/rensa
    [ -e "$(build_artifact cli)" ] && [ -e "$built" ] && { [ ! -e "$source" ] || [ "$(<"$source")" = "$(<"$built")" ]; }
}

# Another command may have built it meanwhile.
cli_build_if_unusable() {
    cli_is_usable || cli_build
}

# Running services do not notice this, because they have their own copies of the shared modules.
cli_build() {
    say "Building the command line …"
    build_product --projects cli --also-make || fail "The build failed."
}

# Takes the arguments of up.
cli_build_network() {
    case " $* " in
        *' help '* | *' -h '* | *' --help '* | *' --check '* | *' --no-build '*) ;;
        *' --json '*) cli_build_services "$@" >&2 ;;
        *) cli_build_services "$@" ;;
    esac
}

cli_build_services() {
    # Tests and images rebuild the files that the services would run on.
    build_folder_runs "$home" '' || build_wait_for_lock
    build_is_stale || return 0
    if build_folder_runs "$home" ''; then
        say "The sources are newer than the running network. ./rensa down and ./rensa up build them."
        return
    fi
    ! build_network_runs \
        || fail "The sources are newer than the programs, which another network uses. Add --no-build, or stop it: $build_stop_command."
    # The command line refuses wrong options before the long build. Only a likely mistake is worth a build of its own.
    if cli_is_current || { cli_has_unknown_option "$@" && cli_build; }; then
        (cli_start up "$@" --check >/dev/null) || exit
    fi
    cli_note_first_start "$@"
    build_if_needed
}

# After an interrupted download or build, a plain up would otherwise start another network. UnfinishedStart reads the file.
cli_note_first_start() {
    [ ! -e "$home/network.properties" ] && [ ! -e "$home/node-1/chain" ] || return 0
    while [ "$1" != up ]; do shift; done
    shift
    case " $* " in
        *' help '* | *' -h '* | *' --help '* | *' --check '*) ;;
        *' --mine '* | *' --quorum'[\ =]* | *' --genesis'[\ =]* | *' --join'[\ =]*)
            # In a folder that cannot be written, the build names the cause.
            { mkdir -p "$home/network" && quoted "$@" >"$home/network/unfinished-start"; } 2>/dev/null || true
            ;;
    esac
}

cli_is_current() {
    cli_is_usable && [ -z "$(find "$root/cli/src/main" -newer "$(build_artifact cli)")" ]
}

# Whether an argument looks like an option that the sources of up do not name.
cli_has_unknown_option() {
    local word
    for word in "$@"; do
        word=${word%%=*}
        case $word in
            -[!0-9]*)
                grep -rqsF -e "\"$word\"" -e "\"--${word#--no-}\"" "$root"/cli/src/main/java/dev/rensa/cli/{local/up,terminal} \
                    || return 0
                ;;
        esac
    done
    return 1
}
