# ./rensa bench: builds and runs the benchmarks.

# The help is here, so that it needs no build. BenchOptionsTest compares it with the program.
bench_help() {
    cat <<'TEXT'
Usage: ./rensa bench [PART…] [options]
       ./rensa bench jmh [options of JMH]      single steps, such as decoding a block

Measures the named parts, by default all but soak, history, backup, up, links, exchange and holds.
docs/reference/benchmarks.md has the figures.
"bench wallet books", "bench wallet,books" and "bench ik" are the same. Letters that look like a word need commas.

  a  throughput    transfers that a network confirms per second
  b  catch-up      a new node that downloads the chain
  c  propagation   a block on its way through many nodes
  d  growth        the store with long chains and many accounts
  e  start         the start of a node
  f  submission    single requests and batches to one node
  g  explorer      the explorer's index and queries
  h  events        the explorer's live events
  i  wallet        payments of one wallet
  j  assets        a ledger with many holders
  k  books         the wallet's lists and statements
  l  till          a payment at a till
  m  operations    another name for finality
  n  payout        a payout with many lines
  o  soak          steady traffic for two hours
  p  disk          disk space per payment
  q  finality      four validators: rates of coins and assets, and time to finality
  r  history       joining, backing up and restoring on a young and an old chain
  s  backup        the wallet's backup and restore with a long history
  t  sales         many tills that spend and earn points, in turn with the last release
  u  up            ./rensa up and status, in turn with the last release
  v  links         four validators at a distance, with narrow, missing and dead links
  w  exchange      exchanges through the wallet, in turn with ordinary payments
  x  holds         a block and an account's list with many open holds

Options, with the parts that they apply to:
  --quick               small sizes, some minutes for everything
  --networks N,N        a: numbers of nodes; 4q runs part q on 4 validators (default 3,1,4q)
  --seconds N           a, d, g, h, l, t, w: measured time, after a warm-up (default 60); o: 7200; q: 8; v: 15
  --transfers N         b, g: transfers of the chain (default 1000000)
  --accounts N          b, g: accounts of the chain (default 100000); x: open holds
  --peers N             b: catch up from 1 to N peers (default 3)
  --peers               f, q, v: also measure anvil, bitcoind and cometbft, if on the PATH; without parts, f and q run
  --nodes N,N           c: numbers of nodes (default 3,10,50)
  --store-blocks N,N    d: lengths of chains (default 10000,100000,1000000)
  --store-accounts N,N  d: numbers of accounts (default 10000,100000,1000000)
  --holders N           j: accounts with three lots each (default 1000000)
  --wallets N           k: wallets, each with one payment (default 1000000)
  --round N             q: coin transfers of a round at full load (default 20000); p: N/4 payments per step; v: 2N
  --spacing N           o, q: least ms between blocks (default as in genesis)
  --rate N              o: steady transfers per second (default 50)
  --ages N,N            r: lengths of chains (default 10000,10000000)
  --payments N          s: payments in the wallet (default 10000000, which need 25 GB)
  --databases NAMES     k, t: databases of the wallet (default sqlite,postgresql)
  --rows NAMES          t: what is measured (default main,spend,latency,blocks); also redemption, replicas, distance, transfers, long
  --sales N             t: sales of the row long (default 200000)
  --warm-ups N          t: most rounds that wait for quiet JIT compilers (default 60)
  --against FOLDER      t, u: a packaged checkout, or none (default: the last release, built once; none with --quick)
  --against-spacing N   t: least ms between the blocks of that checkout (default as in its genesis)
  --checkout FOLDER     t, u: a packaged checkout to measure instead of this one
  --jfr FOLDER          t: write flight recordings of the wallet and a node, for each row
  --markdown FILE       also write the figures as a table; it replaces only such a table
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
    if git -C "$root" cat-file -e "$CLUSTER_RELEASED_LAST^{commit}" 2>/dev/null; then
        release=$home/released/$CLUSTER_RELEASED_LAST
    fi
    set -- -Dbench.commit="$commit" -Dbench.release="$release" \
        -cp "$classes:$node/app/*:$node/lib/main/*:$node/lib/boot/*" "$@"
    bench_java "$@" || status=$?
    # With this status the program asks for the release, before it measures anything.
    [ "$status" -eq 75 ] || return "$status"
    say "Building the last release for the comparison."
    upgrade_build "$CLUSTER_RELEASED_LAST" node-service
    upgrade_build "$CLUSTER_RELEASED_LAST" wallet-service
    upgrade_build "$CLUSTER_RELEASED_LAST" explorer-service
    upgrade_build "$CLUSTER_RELEASED_LAST" cli
    bench_java "$@"
}

# The first word after the class path chooses between the parts of the benchmark and JMH.
bench_java() {
    local settings=("$1" "$2" "$3" "$4")
    shift 4
    if [ "${1:-}" = jmh ]; then
        shift
        set -- org.openjdk.jmh.Main "$@"
    else
        set -- dev.rensa.bench.Bench "$home/bench" "$@"
    fi
    (cd "$root" && "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -Djava.util.logging.manager=org.jboss.logmanager.LogManager "${settings[@]}" "$@")
}
