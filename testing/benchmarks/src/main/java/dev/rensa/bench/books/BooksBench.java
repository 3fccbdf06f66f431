package dev.rensa.bench.books;

import dev.rensa.bench.database.BenchPostgres;
import dev.rensa.bench.load.SharedHttp;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.sales.SalesPlan;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;

/** (k) Lookups and balances at a date, with a tenth of the wallets and payments and then with all of them. */
public final class BooksBench {

    private static final int MOST_CALLS = 3_000;
    private static final Duration BOUND = Duration.ofMinutes(1);

    /** A request for a customer, and a text that its answer must contain. */
    private record Call(String path, String expected) {}

    private record Latency(double p50, double p99) {}

    private final Report report;
    private final int wallets;
    private final Genesis genesis =
            TestGenesis.ofValidators("bench", 1, 1_000, Block.MAX_TRANSACTION_BYTES, List.of(new FundedAccount(0)));

    public BooksBench(Report report, int wallets) {
        this.report = report;
        this.wallets = wallets;
    }

    public void run(Path directory, List<SalesPlan.Store> databases) {
        try (LocalNetwork network = LocalNetwork.ofValidators(directory, 1, 1, genesis, Map.of())) {
            network.start(1);
            for (SalesPlan.Store database : databases) {
                switch (database) {
                    case SQLITE ->
                        measure("SQLite", network, Map.of(), "jdbc:sqlite:" + directory.resolve("SQLite/wallet.db"));
                    case POSTGRESQL -> measureOnPostgres(network);
                }
            }
        }
    }

    private void measureOnPostgres(LocalNetwork network) {
        try (BenchPostgres postgres = new BenchPostgres(network.directory())) {
            Map<String, String> settings = postgres.settings("wallet");
            String url = settings.get("rensa.wallet.postgresql.url") + "?user=postgres&reWriteBatchedInserts=true";
            measure("PostgreSQL", network, settings, url);
        }
    }

    private void measure(String database, LocalNetwork network, Map<String, String> databaseSettings, String url) {
        Map<String, String> settings = new HashMap<>(databaseSettings);
        settings.put("rensa.wallet.access.requests-per-second", "1000000");
        ShopHistory history = new ShopHistory(url, genesis.networkHash(), wallets);
        try (LocalWallet wallet = new LocalWallet(network, database, settings)) {
            openBooks(wallet);
            Map<String, Latency> small = measure(wallet, history, Math.max(1, wallets / 10));
            measure(wallet, history, wallets).forEach((what, large) -> {
                Latency tenth = Objects.requireNonNull(small.get(what));
                report.add(Figure.of(
                        "k",
                        what + ", " + database,
                        large.p99(),
                        "ms p99",
                        String.format(
                                Locale.ROOT,
                                "%,d wallets and payments; p50 %.2f ms; against a tenth of them: p50 %.2f ×, p99 %.2f ×",
                                wallets,
                                large.p50(),
                                large.p50() / tenth.p50(),
                                large.p99() / tenth.p99())));
            });
        }
    }

    /** The first start creates the tables, and empties the books for this network. */
    private void openBooks(LocalWallet wallet) {
        wallet.start();
        wallet.awaitReady();
        String created = send(HttpRequest.newBuilder(wallet.url().resolve("/wallets"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"label\":\"first\"}")));
        URI balance = wallet.url().resolve(created.replaceFirst("(?s).*?\"id\":\"([^\"]+)\".*", "/wallets/$1/balance"));
        Await.until(
                "the books are open",
                BOUND,
                () -> get(balance),
                () -> get(balance).contains("\"amount\""));
    }

    private Map<String, Latency> measure(LocalWallet wallet, ShopHistory history, int customers) {
        wallet.close();
        report.progress(String.format(Locale.ROOT, "writing %,d wallets and payments", customers));
        history.growTo(customers);
        wallet.start();
        wallet.awaitReady();
        Map<String, IntFunction<Call>> calls = calls(history);
        // The first pass warms the JVM.
        calls.values().forEach(call -> time(wallet.url(), call, customers));
        Map<String, Latency> times = new LinkedHashMap<>();
        calls.forEach((what, call) -> times.put(what, time(wallet.url(), call, customers)));
        return times;
    }

    private static Map<String, IntFunction<Call>> calls(ShopHistory history) {
        String shop = "/wallets/" + ShopHistory.walletId(0);
        Map<String, IntFunction<Call>> calls = new LinkedHashMap<>();
        calls.put(
                "wallet by reference",
                n -> new Call("/wallets?reference=" + ShopHistory.reference(n), ShopHistory.walletId(n)));
        calls.put("transfer by memo", n -> new Call("/transfers?memo=" + ShopHistory.memo(n), ShopHistory.walletId(n)));
        calls.put(
                "received payment by memo",
                n -> new Call(shop + "/received?memo=" + ShopHistory.memo(n), "\"" + ShopHistory.memo(n) + "\""));
        calls.put(
                "balance at a date",
                n -> new Call(
                        shop + "/balance?at=" + history.dayOf(n),
                        "\"amount\":" + history.balanceAt(history.dayOf(n)) + ","));
        return calls;
    }

    private Latency time(URI wallet, IntFunction<Call> calls, int customers) {
        double[] millis = new double[Math.min(MOST_CALLS, wallets)];
        for (int i = 0; i < millis.length; i++) {
            Call call = calls.apply(ThreadLocalRandom.current().nextInt(customers) + 1);
            long start = System.nanoTime();
            String answer = get(wallet.resolve(call.path()));
            millis[i] = (System.nanoTime() - start) / 1e6;
            if (!answer.contains(call.expected())) {
                throw new IllegalStateException(
                        call.path() + " must contain " + call.expected() + ", but is " + answer);
            }
        }
        Arrays.sort(millis);
        return new Latency(millis[millis.length / 2], millis[millis.length * 99 / 100]);
    }

    private String get(URI url) {
        return send(HttpRequest.newBuilder(url));
    }

    private String send(HttpRequest.Builder request) {
        try {
            return SharedHttp.CLIENT
                    .send(request.timeout(BOUND).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
