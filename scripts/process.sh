# Starts, watches and stops one service as a process of its own.

# How often a start that takes long is explained. It has no limit: a busy machine may need minutes.
STILL_STARTING_SECONDS=20
# The services write their state continuously; what they still have to do on SIGTERM takes milliseconds.
STOP_SECONDS=20

process_data() {
    printf '%s' "$home/$1"
}

process_log() {
    printf '%s' "$home/log/$1.log"
}

# A killed service leaves its unpacked libraries in its temporary folder, so each has one that can be deleted.
process_temporary() {
    printf '%s' "$home/run/$1.tmp"
}

process_forget() {
    rm -rf "$home/run/$1.pid" "$(process_temporary "$1")"
}

# What marks a process as ours beside its number, which the system gives to another program after a restart.
process_mark() {
    case $1 in
        node-*) printf '%s' "-Drensa.data-dir=$(process_data "$1")" ;;
        *) printf '%s' "-Drensa.$1.data-dir=$(process_data "$1")" ;;
    esac
}

# The process number of a service that runs, also when another user started it; fails if it does not run.
process_id() {
    local id=
    [ -r "$home/run/$1.pid" ] && read -r id <"$home/run/$1.pid" && [ -n "$id" ] || return 1
    case $(process_command "$id") in
        *" $(process_mark "$1") "*) printf '%s' "$id" ;;
        *) return 1 ;;
    esac
}

# The command line of a process, ended by a space; nothing once it has ended.
process_command() {
    if [ -d /proc/self ]; then
        { tr '\0' ' ' <"/proc/$1/cmdline"; } 2>/dev/null || true
    else
        ps -ww -o command= -p "$1" | sed 's/$/ /' || true
    fi
}

process_user() {
    if [ -d "/proc/$1" ]; then
        home_owner "/proc/$1"
    else
        ps -o user= -p "$1" | tr -d ' '
    fi
}

# Ends the script if one of these processes can only be stopped by another user.
process_check_ours() {
    local name id
    for name in "$@"; do
        id=$(process_id "$name") || continue
        kill -0 "$id" 2>/dev/null \
            || fail "$name (process $id) was started by $(process_user "$id"). Run ./rensa as that user or as root, or start a network of your own with another RENSA_HOME and --port-offset."
    done
}

process_running() {
    local file name
    for file in "$home"/run/*.pid; do
        name=${file##*/}
        name=${name%.pid}
        ! process_id "$name" >/dev/null || printf '%s\n' "$name"
    done
}

process_start() {
    local name=$1 log group id
    log=$(process_log "$name")
    process_forget "$name"
    mkdir -p "$(process_temporary "$name")" "$home/log" "$(process_data "$name")"
    [ ! -e "$log" ] || mv "$log" "$log.previous"
    set -- -Dquarkus.http.host=127.0.0.1 "-Dquarkus.http.port=$(service_http_port "$name")" \
        -Dquarkus.management.host=127.0.0.1 "-Dquarkus.management.port=$(service_management_port "$name")" \
        "-Djava.io.tmpdir=$(process_temporary "$name")" "$(process_mark "$name")"
    case $name in
        node-*) set -- -Xmx512m "$@" "-Drensa.name=$name" \
            -Drensa.peer.host=127.0.0.1 "-Drensa.peer.port=$(service_peer_port "$name")" \
            -Drensa.discovery.probe.hosts=127.0.0.1 \
            "-Drensa.discovery.probe.ports=$peer_port-$((peer_port + MAX_NODES - 1))" \
            "-Drensa.lab.enabled=$(settings_lab)"
            group=$(home_peer_group)
            [ -z "$group" ] || set -- "$@" "-Drensa.peer.group=$group" -Drensa.peer.admit-ungrouped=true
            [ -z "$(genesis_file)" ] || set -- "$@" "-Drensa.genesis-file=$(genesis_file)"
            [ ! -r "$(maintenance_restored_file)" ] \
                || set -- "$@" "-Drensa.trusted-block=$(cat "$(maintenance_restored_file)")"
            ;;
        *) set -- -Xmx256m "$@" "-Drensa.$name.nodes=$(service_node_urls)" ;;
    esac
    case $name in
        wallet) set -- "$@" "-Drensa.wallet.explorer-url=$(service_url explorer)" ;;
        explorer) set -- "$@" "-Drensa.explorer.wallet-url=$(service_url wallet)" ;;
    esac
    if [ "${RENSA_PACKAGING:-}" = native ]; then
        set -- "$(build_native_artifact "${name%%-*}")" "$@"
        [ -x "$1" ] || fail "RENSA_PACKAGING is native, but $name has no native program. Build it with ./rensa native."
    else
        [ "${name%%-*}" = node ] || set -- -XX:+UseSerialGC "$@"
        set -- "$JAVA_HOME/bin/java" -XX:+UseCompactObjectHeaders --enable-native-access=ALL-UNNAMED \
            -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:MaxInlineLevel=8 -XX:MetaspaceSize=128m \
            --sun-misc-unsafe-memory-access=allow "$@" -jar "$(build_artifact "${name%%-*}-service")"
    fi
    (
        # Ctrl+C reaches all programs of a terminal, and is to end the waiting only. Java leaves an ignored signal ignored.
        trap '' INT
        # The script's own settings must not be taken for the service's.
        unset RENSA_HOME RENSA_JDK_SEARCH RENSA_JDK_URL RENSA_PACKAGING RENSA_SERVICES RENSA_JDK
        cd "$(process_data "$name")" || exit 1
        exec nohup "$@" >"$log" 2>&1 </dev/null
    ) &
    id=$!
    printf '%s\n' "$id" >"$home/run/$name.pid"
    # Until the new process has become Java it does not bear the mark, and would count as gone.
    until process_id "$name" >/dev/null || ! kill -0 "$id" 2>/dev/null; do
        sleep 0.05
    done
}

# A GET with the shell's own means, since curl and wget are not everywhere: true if it answers 200.
process_answers() {
    (
        exec 3<>"/dev/tcp/127.0.0.1/$1" || exit 1
        printf 'GET %s HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n' "$2" >&3
        read -r -t 5 status <&3 || exit 1
        case $status in
            *' 200 '*) exit 0 ;;
            *) exit 1 ;;
        esac
    ) 2>/dev/null
}

process_is_healthy() {
    process_answers "$(service_management_port "$1")" /q/health/ready
}

port_is_taken() {
    (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

# Waits until the first of these services is healthy, as long as all of them live. Ends the script once one has ended.
process_await() {
    # The network's start, if this is a part of it.
    local name=$1 began=${began:-$SECONDS} told=$SECONDS checked=-1 other
    until process_is_healthy "$name"; do
        if [ "$checked" != "$SECONDS" ]; then
            checked=$SECONDS
            for other in "$@"; do
                process_id "$other" >/dev/null || process_explain_end "$other"
            done
        fi
        if [ $((SECONDS - told)) -ge "$STILL_STARTING_SECONDS" ]; then
            told=$SECONDS
            process_say_still_starting "$name" "$((SECONDS - began))"
        fi
        sleep 0.2
    done
}

process_say_still_starting() {
    local line
    line=$(tail -n 1 "$(process_log "$1")" | cut -c 1-160)
    say "  $1 is still starting after $2 s${line:+; the last line of its log: $line}"
}

# Shows why a service ended that this script started, and ends the script.
process_explain_end() {
    local log id='' status=0 how
    log=$(process_log "$1")
    [ ! -r "$home/run/$1.pid" ] || read -r id <"$home/run/$1.pid" || true
    [ -z "$id" ] || wait "$id" 2>/dev/null || status=$?
    case $status in
        # Not a process of this very script, or one that ended by itself.
        0 | 127) how='has ended' ;;
        137) how='was killed (SIGKILL), perhaps because the memory ran out' ;;
        *) how="has ended with status $status" ;;
    esac
    process_last_error "$log" >&2
    fail "$1 $how; its log is $log. The other services keep running; ./rensa down stops them."
}

# The last error of a log with what follows it, or the last lines of a log without errors; 20 lines at most.
process_last_error() {
    awk '/ (ERROR|FATAL) / { count = 0; found = 1 }
        { lines[count++] = $0 }
        END {
            first = found || count < 20 ? 0 : count - 20
            for (i = first; i < count && i < first + 20; i++) print lines[i]
        }' "$1"
}

process_kill() {
    local id
    id=$(process_id "$1") || return 0
    kill -KILL "$id" 2>/dev/null || true
    process_await_end "$1" || fail "$1 (process $id) does not end. Stop it manually."
    process_forget "$1"
}

process_terminate() {
    local id
    id=$(process_id "$1") || return 0
    # It may have ended by itself since.
    kill -TERM "$id" 2>/dev/null || true
}

# Stops a service in its own good time; kills it, and fails, when that takes too long.
process_stop() {
    process_terminate "$1"
    if process_await_end "$1"; then
        process_forget "$1"
    else
        process_kill "$1"
        return 1
    fi
}

process_await_end() {
    local began=$SECONDS
    while process_id "$1" >/dev/null || process_is_ending "$1"; do
        [ $((SECONDS - began)) -lt "$STOP_SECONDS" ] || return 1
        sleep 0.1
    done
}

# Linux drops the command line of a process when its first thread ends. Ports and locks stay until the last one has ended.
process_is_ending() {
    local id='' status
    [ -r "$home/run/$1.pid" ] && read -r id <"$home/run/$1.pid" && [ -n "$id" ] || return 1
    status=$(cat "/proc/$id/status" 2>/dev/null) && [ -z "$(process_command "$id")" ] || return 1
    case $status in
        # It has ended, and only its parent has not noticed that.
        *$'State:\tZ'*$'Threads:\t1\n'*) return 1 ;;
    esac
}
