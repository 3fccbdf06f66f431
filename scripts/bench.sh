# ./rensa bench: builds and runs the benchmarks.

# The help is here, so that it needs no build. BenchOptionsTest compares it with the program.
bench_help() {
    cat <<'TEXT'
Usage: ./rensa bench [PART…] [options]

Measures the named parts, by default all. docs/reference/benchmarks.md has the figures, and
testing/benchmarks/README.md the method.

  sales        payments and sales by card through the wallet, in turn with the last release
  finality     four validators: final transfers per second, and time to finality
  submission   four validators: transfers that arrive as single requests (needs wrk)
  links        four validators at a distance, with narrow and missing links
  start        start time and memory of the services: JVM, AOT cache and native
  disk         disk space per payment and per block

Options, with the parts that they apply to:
  --quick             small sizes, to show that the parts work
  --peers             finality, submission, links: also measure CometBFT, if it is on the PATH
  --seconds N         sales: six rounds at full load (default 60); finality, links: each steady load (default 15)
  --round N           transfers of a round in finality and links (default 20000), and in submission (default 64000);
                      disk: payments of a step (default 5000)
  --warm-ups N        sales: most rounds that wait for quiet JIT compilers (default 60);
                      finality: rounds that are not counted (default 10)
  --rows NAMES        sales: transfers for plain payments, main for sales by card (default transfers,main);
                      counts only counts the steps of a payment, which is quick
  --clients NUMBERS   sales: the loads of the row counts (default 256,1)
  --databases NAMES   sales: databases of the wallet (default sqlite,postgresql)
  --against FOLDER    sales: a packaged checkout, or none (default: the last release, built once; none with --quick)
  --markdown FILE     also write the figures as a table; it replaces only such a table
TEXT
}

# The benchmarks start nodes of their own, on free ports, beside a network that may run; noise is the reader's matter.
bench_command() {
    jdk_use
    build_if_needed benchmarks
    mkdir -p "$home/bench"
    local node=$root/node-service/target/quarkus-app commit release='' status=0
    local classes="$root/testing/benchmarks/target/classes:$root/testing/benchmarks/target/lib/*:$root/testing/network-tests/target/classes"
    classes=$classes:$root/cli/target/classes:$root/libs/client/target/classes
    commit=$(git -C "$root" rev-parse --short HEAD 2>/dev/null) || commit=unknown
    if git -C "$root" cat-file -e "$CLUSTER_RELEASED^{commit}" 2>/dev/null; then
        release=$home/released/$CLUSTER_RELEASED
    fi
    set -- -Dbench.commit="$commit" -Dbench.release="$release" \
        -cp "$classes:$node/app/*:$node/lib/main/*:$node/lib/boot/*" dev.rensa.bench.Bench "$home/bench" "$@"
    bench_java "$@" || status=$?
    # With this status the program asks for the release, before it measures anything.
    [ "$status" -eq 75 ] || return "$status"
    say "Building the last release for the comparison."
    upgrade_build node-service
    upgrade_build wallet-service
    bench_java "$@"
}

bench_java() {
    (cd "$root" && "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -Djava.util.logging.manager=org.jboss.logmanager.LogManager "$@")
}
