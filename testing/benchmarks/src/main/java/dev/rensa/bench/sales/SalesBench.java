package dev.rensa.bench.sales;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.bench.sales.SalesPlan.Row;
import dev.rensa.bench.sales.SalesPlan.Store;
import dev.rensa.bench.sales.SalesRound.Usage;
import dev.rensa.bench.sales.ShopNetwork.Variant;
import dev.rensa.network.cluster.LocalNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** (t) Sales of many customers through the wallet and four validators, in turn with the last release. */
public final class SalesBench {

    private static final int FULL_LOAD = 256;
    private static final int BUSY_SHOP = 32;
    private static final int ROUNDS = 7;
    private static final int FIRST_ROUNDS = 6;
    private static final int LIGHT_ROUNDS = 5;
    private static final List<Integer> FEW_CLIENTS = List.of(1, 8, 32);
    private static final List<Integer> STEADY_RATES = List.of(50, 500);

    /** The compilers are quiet below this share of the services' CPU time. */
    private static final double QUIET_SHARE = 0.1;

    private static final int TENTHS = 10;

    /** It gets only half of the requests, and its compilers share the cores with a replica that is already fast. */
    private static final int SECOND_REPLICA_WARM_UPS = 3;

    private final Report report;
    private final SalesPlan plan;
    private final Store database;
    private final Path directory;

    private SalesBench(Report report, SalesPlan plan, Store database, Path directory) {
        this.report = report;
        this.plan = plan;
        this.database = database;
        this.directory = directory.resolve(database.title());
    }

    public static void run(Report report, Path directory, SalesPlan plan) {
        for (Store database : plan.databases()) {
            SalesBench bench = new SalesBench(report, plan, database, directory);
            if (plan.compares() || bench.has(Row.REPLICAS)) {
                bench.inTurns();
            }
            if (bench.has(Row.DISTANCE)) {
                bench.atADistance();
            }
            if (bench.has(Row.TRANSFERS)) {
                bench.transfers();
            }
            if (bench.has(Row.LONG)) {
                bench.longRun();
            }
        }
    }

    private boolean has(Row row) {
        return plan.rows().contains(row)
                && (database == Store.POSTGRESQL || (row != Row.REPLICAS && row != Row.DISTANCE));
    }

    private void inTurns() {
        try (Turns turns = new Turns()) {
            turns.add(() -> start(Version.current(plan.checkout()), Variant.USUAL, "current"));
            if (plan.compares()) {
                plan.release()
                        .ifPresent(release -> turns.add(() -> start(baseline(release), Variant.USUAL, "release")));
            }
            SaleKind first = has(Row.MAIN) ? SaleKind.SPEND_AND_EARN : SaleKind.SPEND;
            firstLoad(turns, first);
            awaitQuietCompilers(turns, first);
            if (has(Row.MAIN)) {
                atFullLoad("spend and earn", measure(turns, Row.MAIN, first, FULL_LOAD, plan.round()));
                memory(turns);
            }
            if (has(Row.SPEND)) {
                // The work that the main row has left must not count for this one.
                turns.settle();
                atFullLoad("spend only", measure(turns, Row.SPEND, SaleKind.SPEND, FULL_LOAD, plan.round()));
            }
            if (has(Row.REDEMPTION)) {
                atFullLoad("redemption", measure(turns, Row.REDEMPTION, SaleKind.REDEMPTION, FULL_LOAD, plan.round()));
            }
            atLightLoad(turns, plan.round().dividedBy(3));
            if (has(Row.REPLICAS)) {
                compareReplicas(turns.current());
            }
            turns.each(network -> network.name() + ": " + network.checkLedger()).forEach(report::progress);
        }
    }

    private Version baseline(Path release) {
        return Version.release(release, plan.releaseSpacingMillis());
    }

    private ShopNetwork start(Version version, Variant variant, String folder) {
        report.progress("%s, %s: creating %,d customers".formatted(version.name(), database.title(), plan.customers()));
        return new ShopNetwork(version, database, variant, directory.resolve(folder), plan.customers());
    }

    private void firstLoad(Turns turns, SaleKind kind) {
        List<Double> rates = turns
                .rounds(
                        FIRST_ROUNDS,
                        network -> shown("first load", network, network.sell(kind, FULL_LOAD, plan.round())))
                .stream()
                .map(rounds -> rounds.all().stream()
                                .mapToDouble(SalesRound::sales)
                                .sum()
                        / rounds.all().stream().mapToDouble(SalesRound::seconds).sum())
                .toList();
        add("the first " + plan.warmUp().toSeconds() + " s of load", "sales/s", rates);
    }

    private void awaitQuietCompilers(Turns turns, SaleKind kind) {
        for (int round = 0; round < plan.maxWarmUpRounds(); round++) {
            List<SalesRound> last =
                    turns.each(network -> shown("warm-up", network, network.sell(kind, FULL_LOAD, plan.round())));
            if (last.stream().allMatch(each -> isQuiet(each.compilersShare()))) {
                return;
            }
        }
    }

    private static boolean isQuiet(double compilersShare) {
        return Math.abs(compilersShare) < QUIET_SHARE;
    }

    /** An uncounted turn comes first. It takes the change of load, and the timeouts after a long suspension. */
    private List<Rounds<SalesRound>> measure(Turns turns, Row row, SaleKind kind, int tills, Duration round) {
        String name = row.name().toLowerCase(Locale.ROOT);
        plan.recordings().ifPresent(folder -> startRecording(turns.current(), folder, name));
        turns.each(network -> network.sell(kind, tills, round.dividedBy(3)));
        showBacklog(turns, "before " + name);
        List<Rounds<SalesRound>> rounds =
                turns.rounds(ROUNDS, network -> shown(name, network, network.sell(kind, tills, round)));
        plan.recordings().ifPresent(_ -> stopRecording(turns.current()));
        showBacklog(turns, "after " + name);
        return rounds;
    }

    /** A rate is sustained only if the backlog does not grow. */
    private void showBacklog(Turns turns, String when) {
        turns.each(network -> when + ", " + network.name() + ": " + network.backlog())
                .forEach(report::progress);
    }

    private void atFullLoad(String kind, List<Rounds<SalesRound>> rounds) {
        boolean isSteady = rounds.stream().allMatch(version -> isQuiet(version.median(SalesRound::compilersShare)));
        PairedRounds rate = new PairedRounds(rounds, SalesRound::perSecond);
        report.add(Figure.of(
                "t",
                kind + ", " + FULL_LOAD + " tills, " + database.title(),
                rate.median(),
                "sales/s",
                (isSteady ? "steady; " : "not steady: the compilers are busy; ") + rate.note()));
        addMedian(kind + ", all services' CPU per sale", "ms", rounds, round -> round.perSale(Usage::servicesMillis));
        addMedian(kind + ", written per sale", "KB", rounds, round -> round.perSale(Usage::bytes) / 1e3);
        addMedian(kind + ", to the disk per sale", "KB", rounds, round -> round.perSale(Usage::diskBytes) / 1e3);
        addMedian(kind + ", wallet's CPU per sale", "ms", rounds, round -> round.perSale(Usage::walletMillis));
    }

    private void memory(Turns turns) {
        add(
                "resident memory, wallet",
                "MiB",
                turns.each(network -> network.wallet().residentMebibytes()));
        add("resident memory, validator", "MiB", turns.each(SalesBench::nodeMebibytes));
    }

    private static double nodeMebibytes(ShopNetwork network) {
        return network.nodes().stream().collect(Collectors.averagingDouble(LocalNode::residentMebibytes));
    }

    private void atLightLoad(Turns turns, Duration round) {
        if (has(Row.LATENCY)) {
            turns.settle();
            List<Rounds<SalesRound>> rounds = measure(turns, Row.LATENCY, SaleKind.SPEND, BUSY_SHOP, round);
            addMedian("spend only, " + BUSY_SHOP + " tills, p50", "ms", rounds, SalesRound::p50Millis);
        }
        if (has(Row.BLOCKS)) {
            addMedian(
                    "a node's CPU per block of one sale",
                    "ms",
                    measure(turns, Row.BLOCKS, SaleKind.SPEND, 1, round),
                    each -> each.perBlock(Usage::nodesMillis) / ShopNetwork.VALIDATORS);
        }
    }

    /** The first replica is measured alone at the end, when it is as warm as it was beside the second. */
    private void compareReplicas(ShopNetwork network) {
        double shared = network.withSecondReplica(() -> {
            network.sell(SaleKind.SPEND, FULL_LOAD, plan.warmUp().multipliedBy(SECOND_REPLICA_WARM_UPS));
            return walletMillis("two replicas", network);
        });
        double ratio = shared / walletMillis("one replica", network);
        report.add(Figure.of("t", "wallets' CPU time per sale, two replicas against one", ratio, "×", ""));
    }

    private double walletMillis(String what, ShopNetwork network) {
        Stream<SalesRound> rounds =
                Stream.generate(() -> shown(what, network, network.sell(SaleKind.SPEND, FULL_LOAD, plan.round())));
        return new Rounds<>(rounds.limit(ROUNDS).toList()).median(round -> round.perSale(Usage::walletMillis));
    }

    private void atADistance() {
        try (Turns turns = new Turns()) {
            turns.add(() -> start(Version.current(plan.checkout()), Variant.DISTANT, "distant"));
            ShopNetwork network = turns.current();
            awaitQuietCompilers(turns, SaleKind.SPEND_AND_EARN);
            plan.recordings().ifPresent(folder -> startRecording(network, folder, "distance"));
            DistanceRow.measure(
                    report,
                    network.distantServer(),
                    ROUNDS,
                    what -> shown(what, network, network.sell(SaleKind.SPEND_AND_EARN, FULL_LOAD, plan.round())));
            plan.recordings().ifPresent(_ -> stopRecording(network));
            report.progress(network.checkLedger());
        }
    }

    private void transfers() {
        try (Turns turns = new Turns()) {
            turns.add(() -> start(Version.current(plan.checkout()), Variant.TRANSFERS, "transfers"));
            plan.release()
                    .ifPresent(release ->
                            turns.add(() -> start(baseline(release), Variant.TRANSFERS, "release-transfers")));
            firstLoad(turns, SaleKind.TRANSFER);
            awaitQuietCompilers(turns, SaleKind.TRANSFER);
            List<Rounds<SalesRound>> rounds = measure(turns, Row.TRANSFERS, SaleKind.TRANSFER, FULL_LOAD, plan.round());
            atFullLoad("coin transfer", rounds);
            addMedian("coin transfer, p50", "ms", rounds, SalesRound::p50Millis);
            memory(turns);
            add("coin transfer, kept per transfer", "bytes", turns.each(ShopNetwork::keptBytesPerTransfer));
            transfersAtLightLoad(turns);
            turns.each(ShopNetwork::checkLedger);
        }
    }

    private void transfersAtLightLoad(Turns turns) {
        // Small blocks use other paths than the full load has compiled.
        turns.each(network -> network.sell(SaleKind.TRANSFER, 1, plan.warmUp()));
        FEW_CLIENTS.forEach(clients -> withWaitingClients(turns, clients));
        STEADY_RATES.forEach(rate -> atSteadyRate(turns, rate));
    }

    private void withWaitingClients(Turns turns, int clients) {
        String load = clients == 1 ? "1 client" : clients + " clients";
        List<Rounds<SalesRound>> rounds = lightRounds(
                turns,
                load,
                network -> network.sell(SaleKind.TRANSFER, clients, plan.round().dividedBy(2)));
        addMedian("coin transfer, " + load, "sales/s", rounds, SalesRound::perSecond);
        if (clients == 1) {
            addMedian(
                    "wallet's CPU per block of one transfer", "ms", rounds, each -> each.perBlock(Usage::walletMillis));
            addMedian(
                    "a node's CPU per block of one transfer",
                    "ms",
                    rounds,
                    each -> each.perBlock(Usage::nodesMillis) / ShopNetwork.VALIDATORS);
        }
    }

    private void atSteadyRate(Turns turns, int rate) {
        String load = rate + " transfers/s";
        List<Rounds<SalesRound>> rounds =
                lightRounds(turns, load, network -> network.sellAtRate(SaleKind.TRANSFER, rate, plan.round()));
        addMedian("time to final at " + load + ", p50", "ms", rounds, SalesRound::p50Millis);
        addMedian("time to final at " + load + ", p99", "ms", rounds, SalesRound::p99Millis);
        addMedian("blocks per second at " + load, "", rounds, each -> each.used(Usage::blocks) / each.seconds());
        addMedian(
                "all services' CPU per transfer at " + load, "ms", rounds, each -> each.perSale(Usage::servicesMillis));
    }

    /** Each turn begins with uncounted transfers, because the timeouts after a suspension would decide the p99. */
    private List<Rounds<SalesRound>> lightRounds(Turns turns, String name, Function<ShopNetwork, SalesRound> round) {
        return turns.rounds(LIGHT_ROUNDS, network -> {
            network.sell(SaleKind.TRANSFER, 1, plan.round().dividedBy(5));
            return shown(name, network, round.apply(network));
        });
    }

    private void longRun() {
        try (ShopNetwork network = start(Version.current(plan.checkout()), Variant.USUAL, "long")) {
            plan.recordings().ifPresent(folder -> startRecording(network, folder, "long"));
            List<Double> rates = new ArrayList<>();
            for (int tenth = 1; tenth <= TENTHS; tenth++) {
                SalesRound round = network.sell(SaleKind.SPEND_AND_EARN, FULL_LOAD, Math.ceilDiv(plan.sales(), TENTHS));
                rates.add(round.perSecond());
                String what = "tenth %d of %,d sales, %s".formatted(tenth, plan.sales(), database.title());
                String note = network.backlog() + "; " + details(round);
                report.add(Figure.of("t", what, round.perSecond(), "sales/s", note));
            }
            add("last tenth against the second", "×", List.of(rates.getLast() / rates.get(1)));
            plan.recordings().ifPresent(_ -> stopRecording(network));
            report.progress(network.checkLedger());
        }
    }

    private void startRecording(ShopNetwork network, Path folder, String row) {
        recorded(network).forEach((service, process) -> {
            Path file = folder.resolve("%s-%s-%s.jfr".formatted(database.title(), row, service));
            process.jcmd("JFR.start name=bench settings=profile filename=\"" + file.toAbsolutePath() + "\"");
        });
    }

    private static void stopRecording(ShopNetwork network) {
        recorded(network).values().forEach(process -> process.jcmd("JFR.stop name=bench"));
    }

    private static Map<String, Processes> recorded(ShopNetwork network) {
        return Map.of(
                "wallet", new Processes(List.of(network.wallet().processId())),
                "node", new Processes(List.of(network.nodes().getFirst().processId())));
    }

    private SalesRound shown(String what, ShopNetwork network, SalesRound round) {
        report.progress("%s, %s: %,.0f sales/s; %s".formatted(what, network.name(), round.perSecond(), details(round)));
        return round;
    }

    private String details(SalesRound round) {
        return "p50 %,.0f ms; %.1f sales per block; per sale %,.0f KB, wallet %.2f ms, nodes %.2f ms%s; compilers %.0f %%"
                .formatted(
                        round.p50Millis(),
                        1 / round.perSale(Usage::blocks),
                        round.perSale(Usage::bytes) / 1e3,
                        round.perSale(Usage::walletMillis),
                        round.perSale(Usage::nodesMillis),
                        database == Store.SQLITE
                                ? ""
                                : ", server %.2f ms".formatted(round.perSale(Usage::serverMillis)),
                        100 * round.compilersShare());
    }

    private void addMedian(
            String what, String unit, List<Rounds<SalesRound>> versions, ToDoubleFunction<SalesRound> value) {
        PairedRounds paired = new PairedRounds(versions, value);
        report.add(Figure.of("t", what + ", " + database.title(), paired.median(), unit, paired.note()));
    }

    /** Takes the figure of the current version, and then that of the release if it runs. */
    private void add(String what, String unit, List<Double> values) {
        String note = values.size() == 1
                ? ""
                : "%.2f × the %,.1f of the baseline".formatted(values.getFirst() / values.getLast(), values.getLast());
        report.add(Figure.of("t", what + ", " + database.title(), values.getFirst(), unit, note));
    }
}
