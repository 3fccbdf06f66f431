package dev.rensa.bench.sales;

import dev.rensa.bench.database.BenchPostgres;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.bench.sales.Tills.Round;
import dev.rensa.network.cluster.LocalWallet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** (t) Sales of many customers through the wallet and four validators, each awaited until it is final. */
public final class SalesBench {

    private static final int VALIDATORS = 4;
    private static final int FULL_LOAD = 256;
    private static final int BUSY_SHOP = 32;
    private static final int ROUNDS = 3;

    /** It gets only half of the requests, and its compilers share the cores with a replica that is already fast. */
    private static final int SECOND_REPLICA_WARM_UPS = 3;

    /**
     * The sizes of a run.
     *
     * @param warmUp the rounds take a share of it
     */
    public record Plan(int customers, Duration warmUp) {

        Duration round() {
            return warmUp.dividedBy(2 * ROUNDS);
        }
    }

    private final Report report;
    private final Plan plan;
    private final double presignedPerSecond;

    /** Takes the rate at which four validators make presigned transfers final in this run. */
    public SalesBench(Report report, Plan plan, double presignedPerSecond) {
        this.report = report;
        this.plan = plan;
        this.presignedPerSecond = presignedPerSecond;
    }

    public void run(Path directory) {
        measure("SQLite", directory.resolve("sqlite"), Map.of());
        try (BenchPostgres postgres = new BenchPostgres(directory)) {
            measure("PostgreSQL", directory.resolve("postgres-wallet"), postgres.settings("wallet"));
        }
    }

    private void measure(String database, Path directory, Map<String, String> server) {
        Map<String, String> settings = new HashMap<>(server);
        settings.put(LocalWallet.ADMIN_KEY_SETTING, Shops.ADMIN);
        settings.put("rensa.wallet.passphrase", "the passphrase of this benchmark");
        settings.put("rensa.wallet.access.requests-per-second", "1000000");
        try (DefaultNetwork network = new DefaultNetwork(directory, VALIDATORS, List.of(), Map.of())) {
            LocalWallet wallet = network.startWithWallet(settings);
            report.progress(String.format(Locale.ROOT, "%s: creating %,d customers", database, plan.customers()));
            Shops shops = new Shops(wallet, network.fundedWallet("issuer"), plan.customers());
            Tills tills = new Tills(network.network().nodes());
            List<LocalWallet> one = List.of(wallet);
            warmUp(tills, one, shops);
            ProofCost before = ProofCost.of(wallet, tills);
            atFullLoad("by card, " + database, tills, one, shops::charge);
            report.add(ProofCost.of(wallet, tills).since(before, FULL_LOAD + " tills, " + database));
            atFullLoad("by redemption, " + database, tills, one, shops::redemption);
            before = ProofCost.of(wallet, tills);
            inBusyShop("by card, " + database, tills, one, shops::charge);
            report.add(ProofCost.of(wallet, tills).since(before, BUSY_SHOP + " tills, " + database));
            inBusyShop("by redemption, " + database, tills, one, shops::redemption);
            if (!server.isEmpty()) {
                compareReplicas(tills, wallet, new LocalWallet(network.network(), "second-wallet", settings), shops);
            }
            tills.requireEachSaleOnce();
        }
    }

    private void warmUp(Tills tills, List<LocalWallet> wallets, Shops shops) {
        tills.sell(
                wallets,
                number -> number % 2 == 0 ? shops.charge(number) : shops.redemption(number),
                FULL_LOAD,
                plan.warmUp());
    }

    private Rounds<Round> atFullLoad(String kind, Tills tills, List<LocalWallet> wallets, IntFunction<Post> sale) {
        Rounds<Round> rounds = rounds(tills, wallets, sale, FULL_LOAD, plan.round());
        String note = String.format(
                Locale.ROOT,
                "%s; p50 %,.0f ms; CPU time per sale: wallet %,.0f µs, all nodes %,.0f µs",
                rounds.text(Round::perSecond),
                rounds.median(Round::p50Millis),
                rounds.median(Round::walletMicros),
                rounds.median(Round::nodesMicros));
        report.add(Figure.of(
                "t",
                FULL_LOAD + " tills " + kind,
                rounds.median(Round::perSecond),
                "sales/s",
                presignedPerSecond,
                note));
        return rounds;
    }

    private void inBusyShop(String kind, Tills tills, List<LocalWallet> wallets, IntFunction<Post> sale) {
        Rounds<Round> rounds =
                rounds(tills, wallets, sale, BUSY_SHOP, plan.round().dividedBy(2));
        String note = String.format(
                Locale.ROOT, "%s; %,.0f sales/s", rounds.text(Round::p50Millis), rounds.median(Round::perSecond));
        report.add(Figure.of("t", BUSY_SHOP + " tills " + kind + ", p50", rounds.median(Round::p50Millis), "ms", note));
    }

    /** The first replica is measured alone once more at the end, when it is as warm as it was beside the second. */
    private void compareReplicas(Tills tills, LocalWallet first, LocalWallet second, Shops shops) {
        Rounds<Round> shared;
        try (second) {
            second.start();
            second.awaitReady();
            List<LocalWallet> both = List.of(first, second);
            tills.sell(both, shops::charge, FULL_LOAD, plan.warmUp().multipliedBy(SECOND_REPLICA_WARM_UPS));
            shared = atFullLoad("by card, two replicas", tills, both, shops::charge);
        }
        Rounds<Round> alone = atFullLoad("by card, one replica again", tills, List.of(first), shops::charge);
        double ratio = shared.median(Round::walletMicros) / alone.median(Round::walletMicros);
        report.add(Figure.of("t", "wallets' CPU time per sale, two replicas against one", ratio, "×", ""));
    }

    private static Rounds<Round> rounds(
            Tills tills, List<LocalWallet> wallets, IntFunction<Post> sale, int count, Duration each) {
        return new Rounds<>(Stream.generate(() -> tills.sell(wallets, sale, count, each))
                .limit(ROUNDS)
                .toList());
    }
}
