package dev.rensa.bench.sales;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.bench.sales.SalesPlan.Row;
import dev.rensa.bench.sales.SalesPlan.Store;
import dev.rensa.bench.sales.SalesRound.Usage;
import dev.rensa.network.cluster.LocalNode;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Payments and sales of many customers through the wallet and four validators, in turn with the last release. */
public final class SalesBench {

    private static final int FULL_LOAD = 256;
    private static final int BATCH = 100;
    private static final int BATCH_CLIENTS = 8;
    private static final int ROUNDS = 7;
    private static final int FIRST_ROUNDS = 6;
    private static final int LIGHT_ROUNDS = 5;
    private static final int COUNTED_ROUNDS = 3;
    private static final List<Integer> FEW_CLIENTS = List.of(1, 8, 32);
    private static final List<Integer> STEADY_RATES = List.of(50, 500);

    /** The compilers are quiet below this share of the services' CPU time. */
    private static final double QUIET_SHARE = 0.1;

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
            plan.rows().forEach(new SalesBench(report, plan, database, directory)::measure);
        }
    }

    private void measure(Row row) {
        try (Turns turns = new Turns()) {
            turns.add(() -> start(Version.current(), row));
            plan.release().ifPresent(release -> turns.add(() -> start(Version.release(release), row)));
            switch (row) {
                case TRANSFERS -> {
                    atFullLoad(turns, "payments", SaleKind.TRANSFER);
                    inBatches(turns);
                    paymentsAtLightLoad(turns);
                    withoutLoad(turns);
                }
                case MAIN -> atFullLoad(turns, "sales", SaleKind.SPEND_AND_EARN);
                case COUNTS -> plan.countedClients().forEach(clients -> countOnly(turns, clients));
            }
            turns.each(network -> network.name() + ": " + network.checkLedger()).forEach(report::progress);
        }
    }

    private ShopNetwork start(Version version, Row row) {
        report.progress("%s, %s: creating %,d customers".formatted(version.name(), database.title(), plan.customers()));
        Path folder = directory.resolve(row.name()).resolve(version.name());
        return new ShopNetwork(version, database, row, folder, plan.customers());
    }

    private void atFullLoad(Turns turns, String name, SaleKind kind) {
        String load = name + ", " + FULL_LOAD + " clients";
        List<Rounds<SalesRound>> first = turns.rounds(
                FIRST_ROUNDS, network -> shown("first load", network, network.sell(kind, FULL_LOAD, plan.round())));
        addMedian(load + ", the first " + plan.warmUp().toSeconds() + " s", "/s", first, SalesRound::perSecond);
        awaitQuietCompilers(turns, kind);

        // An uncounted turn takes the timeouts after a long suspension.
        turns.each(network -> network.sell(kind, FULL_LOAD, plan.round().dividedBy(3)));
        showBacklog(turns, "before the rounds");
        List<Rounds<SalesRound>> rounds =
                turns.rounds(ROUNDS, network -> shown(name, network, network.sell(kind, FULL_LOAD, plan.round())));
        showBacklog(turns, "after the rounds");

        addMedian(load, "/s", rounds, SalesRound::perSecond);
        addMedian(load + ", time to final, p50", "ms", rounds, SalesRound::p50Millis);
        addMedian(name + ", all services' CPU time each", "ms", rounds, round -> round.perSale(Usage::servicesMillis));
        addMedian(name + ", the wallet's CPU time each", "ms", rounds, round -> round.perSale(Usage::walletMillis));
        addMedian(name + ", written each", "KB", rounds, round -> round.perSale(Usage::bytes) / 1e3);
        addMedian(name + ", JIT compilers' share of the CPU time", "%", rounds, round -> 100 * round.compilersShare());
        addSteps(load, rounds);
        addMemory(
                name + ", resident memory, wallet",
                turns.each(network -> network.wallet().residentMebibytes()));
        addMemory(name + ", resident memory, validator", turns.each(SalesBench::nodeMebibytes));
    }

    /** The baseline gets single requests from {@value #FULL_LOAD} clients instead. */
    private void inBatches(Turns turns) {
        Function<ShopNetwork, SalesRound> round = network -> network.isBaseline()
                ? network.sell(SaleKind.TRANSFER, FULL_LOAD, plan.round())
                : network.payInBatches(BATCH, BATCH_CLIENTS, plan.round());
        turns.each(round);
        String load = "payments, " + BATCH_CLIENTS + " clients with batches of " + BATCH;
        List<Rounds<SalesRound>> rounds = lightRounds(turns, "batches", LIGHT_ROUNDS, round);
        addMedian(load, "/s", rounds, SalesRound::perSecond);
        addMedian(load + ", time to final, p50", "ms", rounds, SalesRound::p50Millis);
        addMedian(load + ", the wallet's CPU time each", "ms", rounds, each -> each.perSale(Usage::walletMillis));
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

    /** A rate is sustained only if the backlog does not grow. */
    private void showBacklog(Turns turns, String when) {
        turns.each(network -> when + ", " + network.name() + ": " + network.backlog())
                .forEach(report::progress);
    }

    private static double nodeMebibytes(ShopNetwork network) {
        return network.nodes().stream().collect(Collectors.averagingDouble(LocalNode::residentMebibytes));
    }

    private void paymentsAtLightLoad(Turns turns) {
        // Small blocks use other paths than the full load has compiled.
        turns.each(network -> network.sell(SaleKind.TRANSFER, 1, plan.warmUp()));
        FEW_CLIENTS.forEach(clients -> withWaitingClients(turns, clients));
        STEADY_RATES.forEach(rate -> atSteadyRate(turns, rate));
    }

    private void withWaitingClients(Turns turns, int clients) {
        String load = load(clients);
        List<Rounds<SalesRound>> rounds = lightRounds(
                turns,
                load,
                LIGHT_ROUNDS,
                network -> network.sell(SaleKind.TRANSFER, clients, plan.round().dividedBy(2)));
        addMedian("payments, " + load, "/s", rounds, SalesRound::perSecond);
        addMedian("payments, " + load + ", time to final, p50", "ms", rounds, SalesRound::p50Millis);
        if (clients == 1) {
            addSteps("payments, " + load, rounds);
        }
    }

    private void countOnly(Turns turns, int clients) {
        Function<ShopNetwork, SalesRound> round = network -> network.sell(SaleKind.TRANSFER, clients, plan.round());
        turns.each(round);
        addSteps("payments, " + load(clients), lightRounds(turns, load(clients), COUNTED_ROUNDS, round));
    }

    private static String load(int clients) {
        return clients == 1 ? "1 client" : clients + " clients";
    }

    private void addSteps(String load, List<Rounds<SalesRound>> versions) {
        for (Step step : Step.values()) {
            addMedian(load + ", each: " + step.title, step.unit, versions, round -> round.perSale(step));
        }
    }

    private void atSteadyRate(Turns turns, int rate) {
        String load = rate + " payments/s";
        List<Rounds<SalesRound>> rounds = lightRounds(
                turns, load, LIGHT_ROUNDS, network -> network.sellAtRate(SaleKind.TRANSFER, rate, plan.round()));
        addMedian("time to final at " + load + ", p50", "ms", rounds, SalesRound::p50Millis);
        addMedian("time to final at " + load + ", p99", "ms", rounds, SalesRound::p99Millis);
        addMedian("blocks per second at " + load, "", rounds, each -> each.used(Usage::blocks) / each.seconds());
        addMedian(
                "all services' CPU per payment at " + load, "ms", rounds, each -> each.perSale(Usage::servicesMillis));
    }

    /** The first rest of a turn is not counted, because the services catch up with the time of their suspension. */
    private void withoutLoad(Turns turns) {
        List<Rounds<Double>> rounds = turns.rounds(COUNTED_ROUNDS, network -> {
            var _ = network.restingMillisPerSecond(plan.round());
            return network.restingMillisPerSecond(plan.round());
        });
        addMedian("all services' CPU time per second without payments", "ms", rounds, millis -> millis);
    }

    /** Each turn begins with uncounted transfers, because the timeouts after a suspension would decide the p99. */
    private List<Rounds<SalesRound>> lightRounds(
            Turns turns, String name, int count, Function<ShopNetwork, SalesRound> round) {
        return turns.rounds(count, network -> {
            network.sell(SaleKind.TRANSFER, 1, plan.round().dividedBy(5));
            return shown(name, network, round.apply(network));
        });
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

    private <T> void addMedian(String what, String unit, List<Rounds<T>> versions, ToDoubleFunction<T> value) {
        report.add(new PairedRounds<>(versions, value).toFigure(what + ", " + database.title(), unit));
    }

    /** Takes the figure of the current version, and then that of the release if it runs. */
    private void addMemory(String what, List<Double> values) {
        String note = values.size() == 1
                ? ""
                : "%.2f × the %,.0f of the baseline".formatted(values.getFirst() / values.getLast(), values.getLast());
        report.add(Figure.of(what + ", " + database.title(), values.getFirst(), "MiB")
                .withNote(note));
    }
}
