package dev.rensa.bench.till;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.service.database.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** (l) A charge of a card with a till's key, against a redemption with the administrator's key. */
public final class ChargeBench {

    private static final String ADMIN = "the-administrator-of-this-benchmark";
    private static final int CUSTOMERS = 10;
    private static final int ROWS_PER_BATCH = 50_000;
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Customer(String wallet, String card) {}

    /** The requests of one kind. */
    private static final class Sample {
        private final List<Long> nanos = new ArrayList<>();
        private Duration cpu = Duration.ZERO;

        double medianMillis() {
            return nanos.stream().sorted().toList().get(nanos.size() / 2) / 1e6;
        }

        double cpuMillis() {
            return cpu.toNanos() / 1e6 / nanos.size();
        }
    }

    private record Comparison(Sample charges, Sample redemptions) {
        Figure figure(String what, int cards, ToDoubleFunction<Sample> millis) {
            double charge = millis.applyAsDouble(charges);
            double redemption = millis.applyAsDouble(redemptions);
            String note = String.format(
                    Locale.ROOT,
                    "%.2f against %.2f ms; %,d of each; %,d cards",
                    charge,
                    redemption,
                    charges.nanos.size(),
                    cards);
            return Figure.of("l", "charge against redemption, " + what, charge / redemption, "×", note);
        }
    }

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LocalWallet wallet;
    private final String shop;
    private final String till;
    private final List<Customer> customers = new ArrayList<>();

    private ChargeBench(DefaultNetwork network) {
        wallet = network.startWithWallet(Map.of(LocalWallet.ADMIN_KEY_SETTING, ADMIN));
        RensaWallet cafe = network.fundedWallet("cafe");
        shop = cafe.address();
        cafe.define(NewAsset.of("POINT", "Points")).sendAndWait();
        for (int number = 0; number < CUSTOMERS; number++) {
            RensaWallet customer = wallet.client().wallets().create(NewWallet.labelled("customer " + number));
            cafe.issue(Quantity.of(1_000_000, "POINT"), customer.address()).sendAndWait();
            JsonNode card = post(ADMIN, "/wallets/" + customer.id() + "/cards", "", false);
            customers.add(new Customer(customer.id(), card.path("code").asText()));
        }
        String key = "{'name':'till','role':'till','shop':'%s','assets':[{'asset':'POINT','maxCharge':'1000000000'}]}"
                .formatted(cafe.id());
        till = post(ADMIN, "/keys", key, false).path("secret").asText();
    }

    /** One validator leaves the processor to the wallet, where the two requests differ. */
    public static void run(Report report, Path directory, int cards, Duration measured) {
        try (DefaultNetwork network = new DefaultNetwork(directory, 1, List.of(), Map.of())) {
            ChargeBench bench = new ChargeBench(network);
            report.progress(String.format(Locale.ROOT, "writing %,d wallets and cards", cards));
            bench.wallet.close();
            addCards(directory.resolve("wallet/wallet.db"), cards);
            bench.wallet.start();
            bench.wallet.awaitReady();
            // Accepted requests leave work behind, so they are measured last.
            bench.compare(false, measured);
            bench.compare(true, measured.dividedBy(4));
            Comparison untilFinal = bench.compare(true, measured);
            Comparison untilAccepted = bench.compare(false, measured.dividedBy(2));
            report.add(untilFinal.figure("p50 until final", cards, Sample::medianMillis));
            report.add(untilFinal.figure("the wallet's CPU time", cards, Sample::cpuMillis));
            report.add(untilAccepted.figure("p50 until accepted", cards, Sample::medianMillis));
        }
    }

    private static void addCards(Path database, int count) {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database)) {
            Sql sql = new Sql(connection);
            sql.execute("PRAGMA synchronous = OFF");
            sql.execute("PRAGMA cache_size = -1500000");
            connection.setAutoCommit(false);
            for (int done = 0; done < count; done += ROWS_PER_BATCH) {
                List<String> ids = IntStream.range(done, Math.min(count, done + ROWS_PER_BATCH))
                        .mapToObj(_ -> UUID.randomUUID().toString())
                        .toList();
                sql.batch(Sql.insert("wallet", "id, label, created_at"), ids, id -> Sql.values(id, "customer", 1));
                sql.batch(
                        Sql.insert("card", "hash, id, wallet_id, created_at"),
                        ids,
                        id -> Sql.values(
                                HexFormat.of().formatHex(Sha256.hash(id.getBytes(StandardCharsets.UTF_8))), id, id, 1));
            }
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException("could not fill the wallet's database", e);
        }
    }

    /** Charges and redemptions take turns in rounds of one request per customer, so both meet the same machine. */
    private Comparison compare(boolean waits, Duration duration) {
        Comparison both = new Comparison(new Sample(), new Sample());
        for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() - end < 0; ) {
            // In this order each kind follows itself as often as the other.
            for (boolean charges : List.of(true, false, false, true)) {
                Sample sample = charges ? both.charges() : both.redemptions();
                Duration before = wallet.cpuTime();
                sample.nanos.addAll(
                        timeAll(waits, customer -> charges ? charge(customer, waits) : redeem(customer, waits)));
                sample.cpu = sample.cpu.plus(wallet.cpuTime().minus(before));
            }
        }
        return both;
    }

    private JsonNode charge(Customer customer, boolean waits) {
        String body = "{'order':'%s','card':'%s','amount':1}".formatted(UUID.randomUUID(), customer.card());
        return post(till, "/sales", body, waits);
    }

    private JsonNode redeem(Customer customer, boolean waits) {
        String body = "{'memo':'%s','operations':[{'kind':'redeem','asset':'POINT','recipient':'%s','amount':1}]}"
                .formatted(UUID.randomUUID(), shop);
        return post(ADMIN, "/wallets/" + customer.wallet() + "/operations", body, waits);
    }

    private List<Long> timeAll(boolean waits, Function<Customer, JsonNode> request) {
        return customers.stream()
                .gather(Gatherers.mapConcurrent(CUSTOMERS, customer -> {
                    long start = System.nanoTime();
                    JsonNode answer = request.apply(customer);
                    if (waits && !answer.path("state").asText().equals("final")) {
                        throw new IllegalStateException("a payment did not become final: " + answer);
                    }
                    return System.nanoTime() - start;
                }))
                .toList();
    }

    /** In the body a single quote stands for a double one. */
    private JsonNode post(String key, String path, String body, boolean waits) {
        HttpRequest request = HttpRequest.newBuilder(wallet.url().resolve(path))
                .timeout(BOUND)
                .header("X-Rensa-Api-Key", key)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .header("Prefer", waits ? "wait=50" : "respond-async")
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() / 100 != 2) {
                throw new IllegalStateException(path + " was refused: " + answer.body());
            }
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
