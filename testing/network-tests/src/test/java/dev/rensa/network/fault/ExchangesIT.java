package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A café sells 10 points for 7 mon, again and again, and a hotel buys them. Each has its own wallet service. Every sixth
 * offer lasts only two seconds, and the hotel answers around its deadline. The other 1,000 must all be exchanged. Each
 * fault has its own share of the offers, and strikes while some of them are open.
 */
@Tag("long")
class ExchangesIT {

    private static final int FAULTS = 8;
    private static final int OFFERS_PER_FAULT = 150;
    private static final int OFFERS = FAULTS * OFFERS_PER_FAULT;
    private static final int CLIENTS = 16;
    private static final long POINTS = 10;
    private static final long PRICE = 7;
    private static final long ISSUED = OFFERS * POINTS;

    @TempDir
    Path directory;

    private final AtomicInteger begun = new AtomicInteger();
    private final Map<Integer, Exchange> done = new ConcurrentHashMap<>();
    private final Set<LocalService> frozen = new HashSet<>();
    private final long seed = Long.getLong("seed", System.nanoTime());
    private LocalNetwork network;
    private Party cafe;
    private Party hotel;

    /** The ends of an offer and of its take. */
    private record Exchange(JsonNode offer, JsonNode take) {

        boolean isPaid() {
            return take.path("state").asText().equals("final");
        }

        boolean isPlaced() {
            return offer.path("state").asText().equals("final");
        }

        /** {@code paid}, or the code of the refusal or of the transfer's end. */
        String outcome() {
            return isPaid()
                    ? "paid"
                    : take.path(take.has("code") ? "code" : "reasonCode").asText();
        }
    }

    private interface Fault {
        void strike() throws Exception;
    }

    private record Party(LocalWallet service, PatientClient client, String path, String address) {}

    @AfterEach
    void stop() throws Exception {
        for (LocalService service : List.copyOf(frozen)) {
            signal("-CONT", service);
        }
        Stream.of(cafe, hotel)
                .filter(Objects::nonNull)
                .forEach(party -> party.service().close());
        network.close();
    }

    @Test
    void shouldPayBothLegsOrNone() throws Exception {
        System.out.println("seed " + seed);
        open();

        exchangeDuringFaults();

        Await.until(
                "the café has released its late holds",
                Patience.BOUND,
                () -> "some are open",
                () -> cafe.client().get(cafe.path() + "/holds").path("holds").isEmpty());
        assertRaces();
        repeatAll();
        assertStatements();
        cafe.service().awaitAllWorkDone();
        hotel.service().awaitAllWorkDone();
    }

    private void open() {
        FundedAccount founder = new FundedAccount(0);
        Genesis genesis = TestGenesis.ofValidators("exchanges", 4, 100, 1 << 20, List.of(founder));
        network = LocalNetwork.ofValidators(directory, 4, 4, genesis, Map.of());
        network.start(4);
        cafe = party("cafe");
        hotel = party("hotel");
        for (Party party : List.of(cafe, hotel)) {
            Transaction coins = founder.transfer(
                    genesis.networkHash(), Address.parse(party.address(), "rns").key(), Amount.ofCoins(1), Amount.ZERO);
            new PatientClient(network.nodes().getFirst().url())
                    .post("/transactions", "{'raw':'" + HexFormat.of().formatHex(coins.toBytes()) + "'}");
            Patience.until(
                    "the coin has arrived",
                    () -> party.client().get(party.path()).path("balance").asLong() > 0);
        }
        String define =
                "{'operations':[{'kind':'define','definition':{'symbol':'POINT'}},{'kind':'issue','asset':'POINT','recipient':'%s','amount':%d}]}"
                        .formatted(cafe.address(), ISSUED);
        assertThat(cafe.client()
                        .pay(cafe.path() + "/operations", "define", define)
                        .path("state")
                        .asText())
                .isEqualTo("final");
    }

    private Party party(String name) {
        LocalWallet service = new LocalWallet(network, name, Map.of());
        service.start();
        service.awaitReady();
        PatientClient client = new PatientClient(service.url());
        JsonNode wallet = client.post("/wallets", "{'label':'" + name + "'}");
        return new Party(
                service,
                client,
                "/wallets/" + wallet.path("id").asText(),
                wallet.path("address").asText());
    }

    private void exchange() {
        int number = begun.getAndIncrement();
        JsonNode offer = offer(number);
        if (isRace(number) && offer.path("state").asText().equals("final")) {
            long answerAt = deadlineMillis(offer) + new SplittableRandom(seed + number).nextInt(-1_000, 200);
            Patience.until("the deadline is near", () -> System.currentTimeMillis() >= answerAt);
        }
        done.put(number, new Exchange(offer, take(number, offer)));
    }

    private static long deadlineMillis(JsonNode offer) {
        return offer.at("/operations/0/hold/deadlineMillis").asLong();
    }

    private static boolean isRace(int number) {
        return number % 6 == 0;
    }

    private JsonNode offer(int number) {
        String body =
                "{'recipient':'%s','asset':'POINT','amount':%d,'price':{'amount':%d},'seconds':%d,'memo':'%d','fee':0}"
                        .formatted(hotel.address(), POINTS, PRICE, isRace(number) ? 2 : 3_600, number);
        return cafe.client().pay(cafe.path() + "/holds", "offer-" + number, body);
    }

    /** The hotel's best node may lack the offer's block for a moment, so it asks again until the deadline. */
    private JsonNode take(int number, JsonNode offer) {
        if (!offer.path("state").asText().equals("final")) {
            return offer;
        }
        String path =
                hotel.path() + "/holds/" + offer.at("/operations/0/hold/id").asText() + "/accept";
        return Patience.await()
                .until(
                        () -> hotel.client().pay(path, "take-" + number, "{'fee':0}"),
                        answer -> !answer.path("code").asText().equals("unknown-hold")
                                || System.currentTimeMillis() > deadlineMillis(offer));
    }

    private void exchangeDuringFaults() throws Exception {
        Path data = directory.resolve("hotel");
        Path snapshot = directory.resolve("snapshot");
        exchangeDuring(() -> restart(cafe.service()));
        exchangeDuring(() -> {
            kill(hotel.service());
            run("cp", "-a", data.toString(), snapshot.toString());
            hotel.service().start();
        });
        exchangeDuring(() -> freeze(cafe.service()));
        exchangeDuring(() -> restart(network.nodes().get(0)));
        exchangeDuring(() -> {
            kill(hotel.service());
            Files.move(data, directory.resolve("lost"));
            Files.move(snapshot, data);
            hotel.service().start();
            hotel.service().awaitReady();
            hotel.service().confirmRestore();
        });
        exchangeDuring(() -> freeze(network.nodes().get(1)));
        exchangeDuring(() -> freeze(hotel.service()));
        exchangeDuring(() -> restart(cafe.service()));
        assertThat(done).hasSize(OFFERS);
    }

    /** Makes the next share of the offers. The fault strikes when a third of them have begun. */
    private void exchangeDuring(Fault fault) throws Exception {
        int strikeAt = begun.get() + OFFERS_PER_FAULT / 3;
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Future<?>> work = IntStream.range(0, OFFERS_PER_FAULT)
                    .<Future<?>>mapToObj(_ -> clients.submit(this::exchange))
                    .toList();
            Patience.until("offer " + strikeAt + " has begun", () -> begun.get() >= strikeAt);
            fault.strike();
            for (Future<?> exchange : work) {
                exchange.get();
            }
        } finally {
            clients.shutdownNow();
        }
    }

    private void assertOpenWork() {
        int finished = done.size();
        assertThat(begun.get())
                .as("begun exchanges, of which a fault must meet an open one")
                .isGreaterThan(finished);
    }

    private void kill(LocalService service) {
        service.kill();
        assertOpenWork();
    }

    private void restart(LocalService service) {
        kill(service);
        service.start();
        service.awaitReady();
    }

    /** It lasts longer than a short offer, and than the timeout of a leader. */
    private void freeze(LocalService service) throws IOException, InterruptedException {
        long end = System.currentTimeMillis() + 6_000;
        frozen.add(service);
        signal("-STOP", service);
        assertOpenWork();
        Patience.until("the freeze is over", () -> System.currentTimeMillis() >= end);
        signal("-CONT", service);
        frozen.remove(service);
    }

    private static void signal(String name, LocalService service) throws IOException, InterruptedException {
        run("sh", "-c", "kill " + name + " " + service.processId());
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    /** A race is lost only by the deadline. After it, the café may already have released the hold. */
    private void assertRaces() {
        Map<String, Long> outcomes = done.entrySet().stream()
                .filter(each -> isRace(each.getKey()) && each.getValue().isPlaced())
                .collect(Collectors.groupingBy(each -> each.getValue().outcome(), Collectors.counting()));
        System.out.println("races " + outcomes);
        assertThat(outcomes.keySet())
                .contains("paid", "deadline-passed")
                .isSubsetOf("paid", "deadline-passed", "unknown-hold");
    }

    /** Every request gets its first answer again, also one that the hotel's database has lost. */
    private void repeatAll() {
        done.entrySet().stream()
                .gather(Gatherers.mapConcurrent(
                        CLIENTS,
                        each -> Map.entry(
                                each, take(each.getKey(), each.getValue().offer()))))
                .forEach(repeated -> {
                    Exchange first = repeated.getKey().getValue();
                    Exchange again = new Exchange(first.offer(), repeated.getValue());
                    assertThat(again.isPaid())
                            .as("%s after %s", again.take(), first.take())
                            .isEqualTo(first.isPaid());
                    assertThat(first.isPaid() || isRace(repeated.getKey().getKey()))
                            .as("%s", first)
                            .isTrue();
                });
    }

    private void assertStatements() {
        List<String> paid = numbers(Exchange::isPaid);
        List<String> placed = numbers(Exchange::isPlaced);
        List<String> returned =
                placed.stream().filter(each -> !paid.contains(each)).toList();
        System.out.printf("%d placed, %d exchanged, %d returned%n", placed.size(), paid.size(), returned.size());

        assertStatement(cafe, "", paid.size() * PRICE, Map.of("price", paid));
        assertStatement(hotel, "", Amount.MON_PER_COIN - paid.size() * PRICE, Map.of("price", paid));
        assertStatement(
                cafe, "&asset=POINT", ISSUED - paid.size() * POINTS, Map.of("hold", placed, "release", returned));
        assertStatement(hotel, "&asset=POINT", paid.size() * POINTS, Map.of("take", paid));
    }

    private List<String> numbers(Predicate<Exchange> test) {
        return done.keySet().stream()
                .filter(number -> test.test(done.get(number)))
                .map(String::valueOf)
                .toList();
    }

    private static void assertStatement(
            Party party, String asset, long closing, Map<String, List<String>> memosByKind) {
        List<JsonNode> rows = new ArrayList<>();
        String path = party.path() + "/statement?limit=1000" + asset;
        JsonNode page = Patience.await()
                .until(
                        () -> party.client().get(path),
                        first -> first.at("/closing/amount").asLong() == closing);
        page.path("rows").forEach(rows::add);
        while (page.has("next")) {
            page = party.client().get(path + "&after=" + page.path("next").asText());
            page.path("rows").forEach(rows::add);
        }
        assertThat(rows.stream().mapToLong(row -> row.path("amount").asLong()).sum())
                .isEqualTo(closing);
        memosByKind.forEach((kind, memos) -> assertThat(rows)
                .filteredOn(row -> row.path("kind").asText().equals(kind))
                .extracting(row -> row.path("memo").asText())
                .containsExactlyInAnyOrderElementsOf(memos));
    }
}
