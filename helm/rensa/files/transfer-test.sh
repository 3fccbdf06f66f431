#!/usr/bin/env bash
# Sends coins from a fresh account to another one and sees them mined on every node. Needs nothing but bash and sleep, so that
# every image of ours can run it. WALLET and NODES are host:port; ADMIN_KEY, if it is set, lets nodes mine for the test where there
# is no faucet; API_KEY is the wallet's. A quorum network without a faucet has no coins for the test, which then waits for a new
# final block on every node. It does the same without WALLET, because bash cannot call a wallet that uses TLS.
set -eu

LIMIT_SECONDS=${LIMIT_SECONDS:-180}
admin=${ADMIN_KEY:+X-Rensa-Admin-Key: $ADMIN_KEY}
api=${API_KEY:+X-Rensa-Api-Key: $API_KEY}
number='([0-9]+)'
text='"([^"]*)"'

say() { printf '%s\n' "$*"; }
fail() { say "FAILED: $*" >&2; exit 1; }

# request METHOD HOST:PORT PATH HEADER BODY: sets status and body. An answer that does not come is status 000.
request() {
    local host=${2%:*} port=${2##*:} line='' chunked=no
    status=000 body=
    { exec 3<>"/dev/tcp/$host/$port"; } 2>/dev/null || return 0
    printf '%s %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %d\r\n%s%s\r\n%s' \
        "$1" "$3" "$2" "${#5}" "$4" "${4:+$'\r\n'}" "$5" >&3 || true
    if read -r -t 30 _ status _ <&3; then
        while read -r -t 30 line <&3 && [ "${line%$'\r'}" != "" ]; do
            [[ ! $line =~ ^[Tt]ransfer-[Ee]ncoding:\ *chunked ]] || chunked=yes
        done
        if [ "$chunked" = yes ]; then
            read_chunks <&3
        else
            read -r -d '' -t 30 body <&3 || true
        fi
    fi
    exec 3<&- 3>&-
}

# Service meshes refuse HTTP/1.0, and HTTP/1.1 may send a body in chunks. Their sizes count bytes.
read_chunks() {
    local LC_ALL=C size chunk
    while read -r -t 30 size && [[ $size =~ ^0*([1-9A-Fa-f][0-9A-Fa-f]*) ]]; do
        IFS= read -r -d '' -n $((16#${BASH_REMATCH[1]})) -t 30 chunk && read -r -t 30 _ || return 0
        # Only a genesis is this long, and the test needs its end.
        [ "${#body}" -lt 262144 ] || body=${body: -4096}
        body=$body$chunk
    done
}

# field NAME PATTERN: the first value of that name in body.
field() {
    [[ $body =~ \"$1\":$2 ]] && value=${BASH_REMATCH[1]}
}

# within_limit COMMAND…: repeats the command, a second between, until it is true or the time is over.
within_limit() {
    local began=$SECONDS
    until "$@"; do
        [ $((SECONDS - began)) -lt "$LIMIT_SECONDS" ] || return 1
        sleep 1
    done
}

# until_true SENTENCE COMMAND…
until_true() {
    within_limit "${@:2}" || fail "$1 within $LIMIT_SECONDS s; the last answer was $status $body"
}

new_account() {
    request POST "$WALLET" /wallets "$api" '{"label":"helm test"}'
    [ "$status" = 201 ] && field id "$text"
}

wallet_answers() {
    request GET "$WALLET" /status "$api" ''
    [ "$status" = 200 ]
}

account() {
    until_true "the wallet made no account" new_account
    id=$value
    field address "$text" || fail "the wallet told no address"
    address=$value
}

balance_of_a() {
    request GET "${nodes[0]}" "/accounts/$a" '' ''
    field balance "$number" && [ "$value" -ge 2 ]
}

# The faucet serves once the wallet knows a node; 404 says that there is none on this network.
faucet_decides() {
    request POST "$WALLET" /faucet "$api" "{\"address\":\"$a\",\"coins\":\"2\"}"
    [ "$status" = 202 ] || [ "$status" = 404 ]
}

fund() {
    until_true "the faucet did not answer" faucet_decides
    if [ "$status" = 202 ]; then
        say "The faucet pays A."
        mine '{"blocks":1}'
    elif [ "$consensus" = quorum ]; then
        say "This quorum network has no faucet, so the test waits for a block instead of paying."
        check_new_block
        exit 0
    else
        [ -n "$admin" ] || fail "there is no faucet on this network, and without node.admin.existingSecret no node mines for the test"
        mine "{\"miner\":\"$a\",\"blocks\":1}"
        say "There is no faucet here; a block was mined for A."
    fi
    until_true "A received nothing" balance_of_a
    amount=$((value / 2))
}

# Mines where the test may: then it need not wait for a block, and works where blocks are made by hand.
mine() {
    [ -n "$admin" ] && [ "$consensus" != quorum ] || return 0
    request POST "${nodes[0]}" /mine "$admin" "$1"
    [ "$status" = 200 ] || fail "the node does not mine: $status $body"
}

pay() {
    request POST "$WALLET" "/wallets/$a_id/transfers" "Idempotency-Key: helm-test-$a${api:+$'\r\n'$api}" \
        "{\"recipient\":\"$b\",\"amount\":$amount}"
    [ "$status" = 202 ] || [ "$status" = 200 ]
}

is_mined_by_the_wallet() {
    request GET "$WALLET" "/transfers/$transfer" "$api" ''
    field state "$text" || return 1
    case $value in
        failed | expired | replaced) fail "the wallet gave the transfer up: $body" ;;
        mined | final) field transactionId "$text" ;;
        *) return 1 ;;
    esac
}

is_mined_by_node() {
    request GET "$1" "/transactions/$transaction" '' ''
    field state "$text" && [ "$value" = mined ] && field block "$text"
}

has_height() {
    request GET "$1" /status '' ''
    field height "$number" && [ "$value" -ge "$2" ]
}

has_block() {
    request GET "$1" "/blocks/$2" '' ''
    [ "$status" = 200 ]
}

# Validators make a block at least once per heartbeat.
check_new_block() {
    local node tip next kind=block
    until_true "${nodes[0]} did not answer" has_height "${nodes[0]}" 0
    next=$((value + 1))
    mine '{"blocks":1}'
    # The genesis is read only if the heartbeat may be long, because it can have 100 MB.
    if ! within_limit has_height "${nodes[0]}" "$next"; then
        request GET "${nodes[0]}" /genesis '' ''
        ! field heartbeatMillis "$number" || LIMIT_SECONDS=$((value / 1000))
        until_true "no new block came" has_height "${nodes[0]}" "$next"
    fi
    field tip "$text" && tip=$value
    for node in "${nodes[@]}"; do
        until_true "$node did not get block $tip" has_block "$node" "$tip"
    done
    [ "$consensus" != quorum ] || kind='final block'
    say "Every node has the new $kind."
}

read -r -a nodes <<<"$NODES"
until_true "${nodes[0]} did not answer" has_height "${nodes[0]}" 0
consensus=work
! field consensus "$text" || consensus=$value
if [ -z "$WALLET" ]; then
    say "The wallet uses TLS, so the test waits for a block instead of paying."
    check_new_block
    exit 0
fi
until_true "the wallet did not answer" wallet_answers
account && a=$address a_id=$id
say 'The test leaves its wallets, which have the label "helm test". The first is A.'
say "A $a"
fund
account && b=$address
say "B $b"
until_true "the wallet took no transfer" pay
field id "$text" || fail "the wallet told no id of the transfer: $body"
transfer=$value
mine '{"blocks":1}'
until_true "the transfer was not mined" is_mined_by_the_wallet
transaction=$value
say "A pays $amount mon to B: transaction $transaction"
for node in "${nodes[@]}"; do
    until_true "$node did not mine it" is_mined_by_node "$node"
    say "$node has it in block $value"
done
say "Every node agrees that B was paid."
