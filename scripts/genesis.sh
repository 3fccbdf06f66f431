# Networks of one's own on this machine: their genesis document and the keys of their validators.

# Where the network of this folder keeps them; without them it is the development network.
genesis_folder() {
    printf '%s' "$home/network"
}

genesis_file() {
    [ ! -e "$(genesis_folder)/genesis.json" ] || printf '%s' "$(genesis_folder)/genesis.json"
}

# Refuses another network than the one that this folder holds, before anything is built.
genesis_check() {
    [ -z "$quorum" ] || [ -z "$genesis" ] || fail "--quorum makes a network, --genesis names one: leave one of them out."
    [ -z "$genesis" ] || [ -r "$genesis" ] || fail "The genesis document $genesis cannot be read."
    [ -z "$rules" ] || [ -n "$quorum" ] || fail "--rules needs --quorum."
    [ -n "$quorum$genesis" ] || return 0
    local chain file validators
    if [ -n "$genesis" ]; then
        validators=$(genesis_validators "$(dirname "$genesis")" | grep -c .) || true
        [ "$validators" -le "$nodes" ] || nodes=$((validators < MAX_NODES ? validators : MAX_NODES))
    fi
    file=$(genesis_file)
    if [ -z "$file" ]; then
        for chain in "$home"/node-[1-9]/chain; do
            [ ! -e "$chain" ] || fail "$home holds the development network. Delete it with ./rensa reset, or set RENSA_HOME to another folder and add --port-offset 100."
        done
    elif [ -n "$genesis" ]; then
        cmp -s "$genesis" "$file" || fail "$home holds another network than $genesis. Delete it with ./rensa reset, or set RENSA_HOME to another folder and add --port-offset 100."
    elif [ "$(genesis_validators "$(genesis_folder)" | grep -c .)" != "$quorum" ]; then
        fail "The network in $home has another number of validators. Delete it with ./rensa reset, or leave --quorum out."
    elif [ -n "$rules" ] && [ "$rules" != "$(genesis_rules "$file")" ]; then
        fail "The network in $home began with other rules. Delete it with ./rensa reset, or leave --rules out."
    fi
}

# Puts the chosen network into this folder; once it is there, nothing changes it.
genesis_prepare() {
    local folder source number key
    folder=$(genesis_folder)
    [ -n "$quorum$genesis" ] && [ -z "$(genesis_file)" ] || return 0
    if [ -n "$quorum" ]; then
        genesis_for_tests "$folder" ${rules:+--rules "$rules"}
    else
        source=$(dirname "$genesis")
        mkdir -p "$folder"
        [ ! -e "$source/secrets.yaml" ] || (umask 077 && cp "$source/secrets.yaml" "$folder/secrets.yaml")
        cp "$genesis" "$folder/genesis.json"
    fi
    number=0
    genesis_validators "$folder" | while read -r key; do
        number=$((number + 1))
        [ "$number" -le "$MAX_NODES" ] || break
        mkdir -p "$home/node-$number"
        [ -e "$home/node-$number/node.key" ] || (umask 077 && printf '%s\n' "$key" >"$home/node-$number/node.key")
        # Keys that were made just now have never voted.
        [ -z "$quorum" ] || : >"$home/node-$number/first-start"
    done
}

# Takes a folder and further options. The network has a faucet, and as many validators as --quorum names.
genesis_for_tests() {
    genesis_run genesis --name 'Rensa quorum network' --symbol RNS --validators "$quorum" --for-tests --directory "$@" >/dev/null
}

# The version of the rules at block 0. A document names it only from 2 on.
genesis_rules() {
    sed -n 's/^ *"rules" *: *\([0-9]*\).*/\1/p' "$1" | grep . || printf '1\n'
}

# The validators' keys, one a line.
genesis_validators() {
    [ ! -r "$1/secrets.yaml" ] || sed -n 's/^  node-[0-9]*\.key: "\([0-9a-f]*\)"$/\1/p' "$1/secrets.yaml"
}

# The commands of the node's program that need no data.
genesis_run() {
    [ -e "$(build_artifact node-service)" ] || build_if_needed
    (
        unset RENSA_HOME RENSA_JDK_SEARCH RENSA_JDK_URL
        "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
            -jar "$(build_artifact node-service)" "$@"
    )
}
