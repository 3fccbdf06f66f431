# What the tests of the OpenAPI documents need: generators of clients, a validator and a contract test, in the versions that
# testing/network-tests/src/test/clients and examples/typescript name.

# Sets clienttools to the folder that holds them; installs them once. Fails, having said why, where that cannot be.
clienttools_find() {
    local wanted=$root/testing/network-tests/src/test/clients example=$root/examples/typescript partial=$home/tools/partial.$$ version
    version=$(cat "$wanted/requirements.txt" "$wanted/npm/package-lock.json" "$example/package-lock.json" | cksum | cut -d ' ' -f 1)
    clienttools=$home/tools/clients-$version
    [ ! -d "$clienttools" ] || return 0
    lint_has_python && lint_has_node || { say "The generators of clients need Python 3.15 and Node.js 26, or later ones." >&2 && return 1; }
    say "Installing the generators of clients …" >&2
    rm -rf "$partial"
    mkdir -p "$partial/npm"
    cp "$wanted/npm/package.json" "$wanted/npm/package-lock.json" "$partial/npm"
    cp "$example/package.json" "$example/package-lock.json" "$partial"
    if clienttools_run "$partial" python3 -m pip install --quiet --no-deps --target "$partial/python" \
        --requirement "$wanted/requirements.txt" \
        && clienttools_run "$partial" npm ci --silent --no-audit --no-fund --ignore-scripts --prefix "$partial/npm" \
        && clienttools_run "$partial" npm ci --silent --no-audit --no-fund --prefix "$partial"; then
        # Of two that install at once the second one's copy is deleted.
        [ -d "$clienttools" ] || mv "$partial" "$clienttools"
    fi
    rm -rf "$partial"
    [ -d "$clienttools" ]
}

clienttools_run() {
    local log=$1/log
    shift
    "$@" >"$log" 2>&1 || { tail -n 5 "$log" >&2 && say "This failed: $*" >&2 && return 1; }
}
