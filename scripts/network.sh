# The commands: what a person does with the network as a whole.

FAUCET_ADDRESS=rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m

network_up() {
    local began running name
    running=$(process_running)
    # shellcheck disable=SC2086
    process_check_ours $running
    home_check_writable
    mkdir -p "$home" 2>/dev/null || fail "The folder $home cannot be created. Set RENSA_HOME to another one."
    jdk_use
    settings_load
    if [ -n "$running" ]; then
        network_extend "$@"
    else
        settings_parse "$@"
        # Before a build that may take minutes.
        genesis_check
        network_check_ports
        network_check_not_starting
        [ "$build" = no ] || build_if_needed
    fi
    for name in cli node-service wallet-service explorer-service; do
        [ -e "$(build_artifact "$name")" ] || fail "$name is not built. Leave --no-build out, or run ./mvnw package -DskipTests."
    done

    settings_save
    home_hide_from_git
    [ -n "$running" ] || { genesis_prepare && home_make_peer_group; }
    settings_explain_followers
    began=$SECONDS
    for name in $(service_names); do
        process_id "$name" >/dev/null || process_start "$name"
    done
    cli_prepare
    for name in $(service_names); do
        # shellcheck disable=SC2046
        process_await "$name" $(service_names)
        case " $(printf '%s' "$running" | tr '\n' ' ') " in
            *" $name "*) printf '  %-10s is already running\n' "$name" ;;
            *) printf '  %-10s is healthy after %s s\n' "$name" "$((SECONDS - began))" ;;
        esac
    done
    network_show_urls
}

# A second up: keeps the ports of what runs, and may add nodes.
network_extend() {
    local before before_nodes=$nodes before_lab=$lab
    before="$node_port $peer_port $management_port $wallet_port $explorer_port"
    settings_parse "$@"
    genesis_check
    [ "$before" = "$node_port $peer_port $management_port $wallet_port $explorer_port" ] \
        || fail "The running network uses other ports. Stop it first with ./rensa down, or start a second network with another RENSA_HOME."
    [ "$lab" = "$before_lab" ] || fail "The lab can be enabled or disabled only when a network starts. Stop it first: ./rensa down."
    [ "$nodes" -ge "$before_nodes" ] || [ $# -eq 0 ] \
        || fail "The network has $before_nodes nodes. Kill single ones with ./rensa kill node-$before_nodes, or stop it first: ./rensa down."
    network_check_ports
    if [ "$nodes" -gt "$before_nodes" ]; then
        say "The wallet and the explorer restart to use the new nodes."
        process_stop wallet || true
        process_stop explorer || true
        running=$(process_running)
    fi
    if [ "$build" = yes ] && build_is_stale; then
        say "The sources are newer than the running network. ./rensa down and ./rensa up build them."
    fi
}

# After waiting for its build, both commands would start the same network at once.
network_check_not_starting() {
    [ -e "$home/built.new" ] && build_holder >/dev/null || return 0
    case $(process_command "$(build_holder)") in
        *' up '*) fail "Another ./rensa up is building, and then starts this network. Wait until it has ended." ;;
    esac
}

network_check_ports() {
    local name port taken=no
    for name in $(service_names); do
        ! process_id "$name" >/dev/null || continue
        for port in $(service_ports "$name"); do
            port_is_taken "$port" || continue
            taken=yes
            say "Port $port, which $name needs, is taken by another program." >&2
        done
    done
    [ "$taken" = no ] || fail "Stop that program, or choose other ports: ./rensa up --port-offset 100 changes all of them, and ./rensa up --help lists the options for single ones."
}

network_show_urls() {
    local name
    say
    for name in $(service_names); do
        printf '  %-10s %s\n' "$name" "$(service_url "$name")"
    done
    say
    say "./rensa demo plays a payment, a crash and a recovery. ./rensa down stops the network."
    [ -z "$(genesis_file)" ] || say "docs/tutorial.md opens a café with points. ./rensa help lists the commands."
    [ "$lab" = 0 ] || say "Break the network on purpose in the lab: $(service_url explorer)/lab"
    if network_has_faucet; then
        say "Open the wallet, press Get 10 test coins, and watch them travel in the explorer."
    else
        say "Open the wallet, make a payment, and watch it travel in the explorer."
    fi
}

# The development network and the networks of --quorum give coins to the faucet's well-known account.
network_has_faucet() {
    [ -z "$(genesis_file)" ] || grep -q "$FAUCET_ADDRESS" "$(genesis_file)"
}

network_demo() {
    local running
    running=$(process_running)
    [ -n "$running" ] || fail "No network is running. Start one first: ./rensa up."
    # shellcheck disable=SC2086
    process_check_ours $running
    cli_run_here demo
}

network_status() {
    [ -r "$settings_file" ] || fail "No network was started yet. Start one: ./rensa up."
    settings_load
    local name id state user
    for name in $(service_names); do
        if id=$(process_id "$name"); then
            state="is healthy    process $id"
            process_is_healthy "$name" || state="is not healthy    process $id, see ./rensa logs $name"
            user=$(process_user "$id")
            [ "$user" = "$(id -un)" ] || state="$state, started by $user"
        else
            state='is down'
            ! port_is_taken "$(service_http_port "$name")" || state='is down; another program uses its port'
        fi
        printf '  %-10s %-24s %s\n' "$name" "$(service_url "$name")" "$state"
    done
    if [ -n "$(process_running)" ]; then
        say
        cli_run_here status
    fi
}

network_logs() {
    local follow=no names='' name
    while [ $# -gt 0 ]; do
        case $1 in
            -f | --follow) follow=yes ;;
            *)
                network_check_name "$1"
                names="$names $1"
                ;;
        esac
        shift
    done
    settings_load
    set --
    for name in ${names:-$(service_names)}; do
        [ ! -e "$(process_log "$name")" ] || set -- "$@" "$(process_log "$name")"
    done
    [ $# -gt 0 ] || fail "There are no logs yet. Start a network first: ./rensa up."
    if [ "$follow" = yes ]; then
        exec tail -n 100 -f "$@"
    fi
    tail -n 100 "$@"
}

network_check_name() {
    settings_load
    local name known
    for name in $(service_names); do
        [ "$name" != "${1:-}" ] || return 0
    done
    known=$(service_names | tr '\n' ' ' | sed 's/ $//')
    [ -n "${1:-}" ] || fail "The name of a process is missing. There are: $known."
    fail "There is no process '$1'. There are: $known."
}

network_kill() {
    network_check_name "${1:-}"
    process_id "$1" >/dev/null || fail "$1 is not running."
    process_check_ours "$1"
    process_kill "$1"
    say "$1 was killed. Start it again with ./rensa start $1."
}

network_start() {
    network_check_name "${1:-}"
    ! process_id "$1" >/dev/null || fail "$1 is already running."
    home_check_writable
    jdk_use
    local port
    for port in $(service_ports "$1"); do
        ! port_is_taken "$port" || fail "Port $port, which $1 needs, is taken by another program: stop that first."
    done
    process_start "$1"
    process_await "$1"
    say "$1 is healthy: $(service_url "$1")"
}

network_down() {
    local names name
    names=$(process_running)
    [ -n "$names" ] || {
        say "Nothing is running."
        return
    }
    # shellcheck disable=SC2086
    process_check_ours $names
    for name in $names; do
        process_terminate "$name"
    done
    for name in $names; do
        if process_stop "$name"; then
            say "  $name is down"
        else
            say "  $name did not end within $STOP_SECONDS s and was killed"
        fi
    done
    say "The data is kept in $home. ./rensa up continues with it."
}

network_reset() {
    # shellcheck disable=SC2046
    process_check_ours $(process_running)
    home_check_writable
    confirm "Stop the network and delete its chain, its wallets and its logs in $home?" || fail "Nothing was deleted."
    network_down >/dev/null
    rm -rf "$home"/node-[1-9] "$home/network" "$home/wallet" "$home/explorer" "$home/log" "$home/run" "$settings_file" \
        "$(home_peer_group_file)"
    say "The chain, the wallets and the logs are deleted."
}
