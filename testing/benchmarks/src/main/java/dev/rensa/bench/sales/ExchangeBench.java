package dev.rensa.bench.sales;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Part w: exchanges of points for coins through the wallet, in turn with ordinary payments between the same accounts. */
public final class ExchangeBench {

    private static final int VALIDATORS = 4;
    private static final int PAIRS = 8;
    private static final int CLIENTS = 256;
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = 5;
    private static final int MAX_WAITS = 20;
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Pair(RensaWallet seller, RensaWallet buyer) {}

    /** Per second. */
    private record Rates(double payments, double exchanges) {
        double ratio() {
            return exchanges / payments;
        }
    }

    private final LocalWallet wallet;
    private final List<Pair> pairs;

    /** Each payment and each exchange pays a seller 1 mon. */
    private long paidMon;

    private ExchangeBench(DefaultNetwork network) {
        wallet = network.startWithWallet(ShopNetwork.SETTINGS);
        pairs = IntStream.range(0, PAIRS)
                .mapToObj(i -> new Pair(network.fundedWallet("seller " + i), network.fundedWallet("buyer " + i)))
                .toList();
        RensaWallet issuer = network.fundedWallet("issuer");
        issuer.define(NewAsset.of("POINT", "Points")).sendAndWait();
        pairs.forEach(pair -> issuer.issue(
                        Quantity.of(Integer.MAX_VALUE, "POINT"), pair.seller().address())
                .sendAndWait());
    }

    /** Fails unless each payment and each price has arrived exactly once. */
    public static void run(Report report, Path directory, Duration measured) {
        try (DefaultNetwork network = new DefaultNetwork(directory, VALIDATORS, List.of(), Map.of())) {
            ExchangeBench bench = new ExchangeBench(network);
            LocalNode node = network.network().nodes().getFirst();
            long before = bench.coinsOfSellers(node);
            Duration round = measured.dividedBy(2 * ROUNDS);
            List<Rates> all = IntStream.range(0, WARM_UPS + ROUNDS)
                    .mapToObj(_ -> new Rates(
                            bench.rate(round, ExchangeBench::pay), bench.rate(round, ExchangeBench::exchange)))
                    .toList();
            Await.until(
                    "the sellers have received " + bench.paidMon + " mon",
                    BOUND,
                    network.network()::summary,
                    () -> bench.coinsOfSellers(node) == before + bench.paidMon);
            add(report, new Rounds<>(all.subList(WARM_UPS, all.size())));
        }
    }

    private static void add(Report report, Rounds<Rates> rounds) {
        report.add(Figure.of(
                "w", "final payments", rounds.median(Rates::payments), "payments/s", rounds.text(Rates::payments)));
        report.add(Figure.of(
                "w",
                "finished exchanges",
                rounds.median(Rates::exchanges),
                "exchanges/s",
                rounds.text(Rates::exchanges)));
        report.add(Figure.of(
                "w",
                "exchanges against payments",
                rounds.median(Rates::ratio),
                "times",
                rounds.range("%.2f", Rates::ratio)));
    }

    private long coinsOfSellers(LocalNode node) {
        return pairs.stream()
                .mapToLong(
                        pair -> node.client().account(pair.seller().address()).balance())
                .sum();
    }

    /** A round ends when its last trade is final. */
    private double rate(Duration round, BiConsumer<TillConnection, Pair> trade) {
        long began = System.nanoTime();
        long trades = IntStream.range(0, CLIENTS)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        CLIENTS, client -> repeat(trade, pairs.get(client % PAIRS), began + round.toNanos())))
                .mapToLong(Long::longValue)
                .sum();
        paidMon += trades;
        return trades * 1e9 / (System.nanoTime() - began);
    }

    private long repeat(BiConsumer<TillConnection, Pair> trade, Pair pair, long endNanos) {
        try (TillConnection connection = new TillConnection(wallet.url())) {
            long trades = 0;
            do {
                trade.accept(connection, pair);
                trades++;
            } while (endNanos - System.nanoTime() > 0);
            return trades;
        }
    }

    private static void pay(TillConnection connection, Pair pair) {
        untilFinal(
                connection,
                pair.buyer(),
                "/transfers",
                "{'recipient':'" + pair.seller().address() + "','amount':1}");
    }

    private static void exchange(TillConnection connection, Pair pair) {
        String offer = "{'recipient':'" + pair.buyer().address()
                + "','asset':'POINT','amount':1,'price':{'amount':1},'seconds':3600}";
        String hold = untilFinal(connection, pair.seller(), "/holds", offer)
                .at("/operations/0/hold/id")
                .asText();
        untilFinal(connection, pair.buyer(), "/holds/" + hold + "/accept", "{}");
    }

    private static JsonNode untilFinal(TillConnection connection, RensaWallet sender, String route, String body) {
        Post post = new Post(Shops.ADMIN, "/wallets/" + sender.id() + route, body);
        try {
            for (int waits = 1; ; waits++) {
                JsonNode transfer = JSON.readTree(connection.send(post));
                if (transfer.path("state").asText().equals("final")) {
                    return transfer;
                }
                if (waits == MAX_WAITS) {
                    throw new IllegalStateException("a transfer did not become final: " + transfer);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
