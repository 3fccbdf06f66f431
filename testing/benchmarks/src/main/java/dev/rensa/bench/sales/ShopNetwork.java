package dev.rensa.bench.sales;

import dev.rensa.bench.database.BenchPostgres;
import dev.rensa.bench.database.ServiceTables;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.sales.SalesRound.Usage;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The validators, wallet, database and tills of one version. Closing it stops every process. */
final class ShopNetwork implements AutoCloseable {

    private static final int VALIDATORS = 4;

    private static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry(LocalWallet.ADMIN_KEY_SETTING, Shops.ADMIN),
            Map.entry("rensa.wallet.passphrase", "the passphrase of this benchmark"),
            Map.entry("rensa.wallet.access.requests-per-second", "1000000"));

    private final Version version;
    private final DefaultNetwork network;
    private final Optional<BenchPostgres> postgres;
    private final ServiceTables tables;
    private final LocalWallet wallet;
    private final Shops shops;
    private final Tills tills;
    private final StepCounter steps;
    private final long firstHeight;

    /** A suspended process would outlive Ctrl+C. */
    private final Thread resumeAtExit = new Thread(this::resume);

    private volatile @Nullable Processes suspended;

    /** Starts everything, and creates shops and customers. */
    ShopNetwork(Version version, SalesPlan.Store database, SalesPlan.Row row, Path directory, int customers) {
        this.version = version;
        network = new DefaultNetwork(version.program(), directory, VALIDATORS, List.of());
        postgres = database == SalesPlan.Store.SQLITE ? Optional.empty() : Optional.of(new BenchPostgres(directory));
        Map<String, String> settings = new HashMap<>(SETTINGS);
        postgres.ifPresent(server -> settings.putAll(server.settings("wallet")));
        tables = postgres.map(BenchPostgres::tables)
                .orElseGet(() -> new ServiceTables("jdbc:sqlite:" + directory.resolve("wallet/wallet.db")));
        Runtime.getRuntime().addShutdownHook(resumeAtExit);
        try {
            wallet = network.startWithWallet(settings);
            shops = new Shops(wallet, network.fundedWallet("issuer"), customers);
            if (row != SalesPlan.Row.MAIN) {
                shops.giveCoins(network.fundedWallet("bank"));
            }
            firstHeight = leadingNode().status().height() + 1;
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
        tills = new Tills(shops);
        steps = new StepCounter(wallet, nodes(), tables);
    }

    String name() {
        return version.name();
    }

    LocalWallet wallet() {
        return wallet;
    }

    List<LocalNode> nodes() {
        return network.network().nodes();
    }

    SalesRound sell(SaleKind kind, int tillCount, Duration duration) {
        Usage before = usage();
        long end = System.nanoTime() + duration.toNanos();
        return timed(before, () -> tills.sell(wallet, kind, tillCount, () -> System.nanoTime() - end < 0));
    }

    SalesRound payInBatches(int size, int clients, Duration duration) {
        Usage before = usage();
        long end = System.nanoTime() + duration.toNanos();
        return timed(before, () -> tills.payInBatches(wallet, size, clients, () -> System.nanoTime() - end < 0));
    }

    boolean isBaseline() {
        return version.name().equals(Version.BASELINE);
    }

    SalesRound sellAtRate(SaleKind kind, int perSecond, Duration duration) {
        Duration interval = Duration.ofSeconds(1).dividedBy(perSecond);
        return timed(usage(), () -> tills.sellEvery(interval, wallet, kind, (int) duration.dividedBy(interval)));
    }

    /** The CPU time of the idle services. It reads no metrics, because answering would be work for them. */
    double restingMillisPerSecond(Duration duration) {
        Processes all = allProcesses();
        double before = all.cpuMillis();
        long start = System.nanoTime();
        LockSupport.parkNanos(duration.toNanos());
        return (all.cpuMillis() - before) / ((System.nanoTime() - start) / 1e9);
    }

    private SalesRound timed(Usage before, Supplier<long[]> selling) {
        long start = System.nanoTime();
        long[] nanos = selling.get();
        double seconds = (System.nanoTime() - start) / 1e9;
        return new SalesRound(
                nanos.length,
                seconds,
                nanos[nanos.length / 2] / 1e6,
                nanos[nanos.length * 99 / 100] / 1e6,
                before,
                usage());
    }

    /** Describes the work that the wallet has left for later. */
    String backlog() {
        long blocks = leadingNode().status().height() - tables.number("SELECT MAX(height) FROM book_block");
        return "%,d blocks not in the books".formatted(blocks);
    }

    /** Fails unless the ledger has exactly the sales of the tills. Returns a sentence with the totals. */
    String checkLedger() {
        return SalesOnLedger.require(leadingNode(), firstHeight, shops, tills.sales());
    }

    /** Takes all CPU time from its processes, so that they neither disturb another version nor work ahead. */
    void suspend() {
        if (suspended == null) {
            Processes all = allProcesses();
            suspended = all;
            all.signal("STOP");
        }
    }

    void resume() {
        Processes all = suspended;
        if (all != null) {
            new Processes(all.ids().reversed()).signal("CONT");
            suspended = null;
        }
    }

    private Usage usage() {
        Processes server = serverProcesses();
        return new Usage(
                walletProcesses().cpuMillis(),
                server.cpuMillis(),
                nodeProcesses().cpuMillis(),
                walletProcesses().compilersMillis() + nodeProcesses().compilersMillis(),
                walletProcesses().writtenBytes() + server.writtenBytes(),
                nodes().getFirst().client().status().height(),
                steps.read());
    }

    private Processes allProcesses() {
        return new Processes(Stream.of(walletProcesses(), serverProcesses(), nodeProcesses())
                .flatMap(some -> some.ids().stream())
                .toList());
    }

    private Processes walletProcesses() {
        return new Processes(List.of(wallet.processId()));
    }

    private Processes serverProcesses() {
        return new Processes(postgres.map(BenchPostgres::processIds).orElse(List.of()));
    }

    private Processes nodeProcesses() {
        return new Processes(nodes().stream().map(LocalNode::processId).toList());
    }

    private NodeProbe leadingNode() {
        return nodes().stream()
                .map(LocalNode::client)
                .max(Comparator.comparingLong(node -> node.status().height()))
                .orElseThrow();
    }

    @Override
    public void close() {
        resume();
        try {
            network.close();
        } finally {
            postgres.ifPresent(BenchPostgres::close);
            Runtime.getRuntime().removeShutdownHook(resumeAtExit);
        }
    }
}
