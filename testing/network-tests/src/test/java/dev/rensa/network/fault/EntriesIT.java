package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A café and a hotel have a wallet service each, and the café also watches a joint treasury. They play random
 * operations in coins and points, while services are killed, a database goes back, and points expire. A listener that
 * only adds up the events of entries must end with the nodes' balances.
 */
@Tag("long")
class EntriesIT {

    private static final int STEPS_PER_ROUND = 25;
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path directory;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final FundedAccount treasury = FundedAccount.joint(0, 2, 3);
    private final Genesis genesis = TestGenesis.ofValidators("entries", 4, 100, 1 << 20, List.of(treasury));

    /** The events of both services by their ids. */
    private final Map<String, JsonNode> heard = new HashMap<>();

    private final List<Party> parties = new ArrayList<>();
    private LocalNetwork network;
    private LocalExplorer explorer;
    private PatientClient node;
    private int requests;
    private LocalDate today = LocalDate.now(ZoneOffset.UTC);

    private record Party(LocalWallet service, PatientClient client, String path, String address) {}

    @AfterEach
    void stop() {
        parties.forEach(party -> party.service().close());
        if (explorer != null) {
            explorer.close();
        }
        network.close();
    }

    @Test
    void shouldLetAListenerAddUpTheBalancesOfTheNodes() throws Exception {
        System.out.println("the operations are chosen with -Dseed=" + seed);
        open();
        Party cafe = parties.get(0);
        Party hotel = parties.get(1);
        Path data = directory.resolve("hotel");
        Path snapshot = directory.resolve("snapshot");

        playRound();
        hotel.service().kill();
        assertThat(new ProcessBuilder("cp", "-a", data.toString(), snapshot.toString())
                        .start()
                        .waitFor())
                .isZero();
        hotel.service().start();
        playRound();
        listen(hotel);
        hotel.service().kill();
        Files.move(data, directory.resolve("lost"));
        Files.move(snapshot, data);
        hotel.service().start();
        hotel.service().awaitReady();
        hotel.service().confirmRestore();
        playRound();
        cafe.service().kill();
        cafe.service().start();
        playRound();

        payFromTreasury(cafe, 1);
        Patience.await().untilAsserted(() -> {
            listen(cafe);
            listen(hotel);
            for (Party party : parties) {
                assertSums(party);
            }
        });
        assertThat(heard.values())
                .extracting(event -> event.path("kind").asText())
                .contains(
                        "allocation",
                        "payment",
                        "fee",
                        "issue",
                        "transfer",
                        "redeem",
                        "refund",
                        "reclaim",
                        "expiry",
                        "hold",
                        "take",
                        "release",
                        "price");
        for (Party party : parties) {
            assertSameTables(party, "");
            assertSameTables(party, "&asset=POINT");
        }
    }

    private void open() {
        network = LocalNetwork.ofValidators(directory, 4, 4, genesis, Map.of("rensa.lab.enabled", "true"));
        network.start(4);
        node = new PatientClient(network.nodes().getFirst().url());
        explorer = LocalExplorer.start(network, Map.of());
        Party cafe = add(start("cafe"), "{'label':'cafe'}");
        Party hotel = add(start("hotel"), "{'label':'hotel'}");
        add(cafe.service(), "{'label':'treasury','addresses':['" + new Address("rns", treasury.publicKey()) + "']}");
        for (Party party : List.of(cafe, hotel)) {
            payFromTreasury(party, 5 * Amount.MON_PER_COIN);
            Patience.until(
                    "the coins have arrived",
                    () -> party.client().get(party.path()).path("balance").asLong() > 0);
        }
        assertThat(operate(cafe, "{'kind':'define','definition':{'symbol':'POINT','controllable':true}}")
                        .path("state")
                        .asText())
                .isEqualTo("final");
    }

    private LocalWallet start(String name) {
        LocalWallet service = new LocalWallet(network, name, Map.of());
        service.start();
        service.awaitReady();
        return service;
    }

    private Party add(LocalWallet service, String body) {
        PatientClient client = new PatientClient(service.url());
        JsonNode wallet = client.post("/wallets", body);
        parties.add(new Party(
                service,
                client,
                "/wallets/" + wallet.path("id").asText(),
                wallet.path("address").asText()));
        return parties.getLast();
    }

    /** Issues points that last a day, plays each kind of operation several times in a random order, and lets two days pass. */
    private void playRound() {
        for (Party party : parties) {
            operate(
                    parties.getFirst(),
                    "{'kind':'issue','asset':'POINT','recipient':'%s','amount':900,'lastDay':'%s'}"
                            .formatted(party.address(), today.plusDays(1)));
        }
        List<Integer> kinds = new ArrayList<>(IntStream.range(0, STEPS_PER_ROUND)
                .map(step -> step % 8)
                .boxed()
                .toList());
        Collections.shuffle(kinds, random);
        kinds.forEach(this::play);
        today = today.plusDays(2);
        long noon = today.atTime(12, 0).toInstant(ZoneOffset.UTC).toEpochMilli();
        network.nodes().forEach(each -> new PatientClient(each.url()).put("/lab/clock", "{'timeMillis':" + noon + "}"));
    }

    private void play(int kind) {
        int first = random.nextInt(2);
        Party cafe = parties.getFirst();
        Party from = parties.get(first);
        Party to = parties.get(1 - first);
        int amount = random.nextInt(2, 30);
        String money = "'recipient':'%s','amount':%d".formatted(to.address(), amount);
        String points = money + ",'asset':'POINT'";
        switch (kind) {
            case 0 -> pay(from, "/transfers", "{" + money + ",'fee':" + random.nextInt(3) + "}");
            case 1 -> payFromTreasury(to, amount);
            case 2 -> operate(from, "{'kind':'transfer'," + points + "}");
            case 3 -> {
                String sale = operate(
                                parties.get(1),
                                "{'kind':'redeem','asset':'POINT','recipient':'%s','amount':%d}"
                                        .formatted(cafe.address(), amount))
                        .path("transactionId")
                        .asText();
                operate(cafe, "{'kind':'refund','asset':'POINT','sale':'" + sale + "'}");
            }
            case 4 ->
                operate(cafe, "{'kind':'reclaim','holder':'" + parties.getLast().address() + "'," + points + "}");
            case 5 ->
                end(
                        to,
                        hold(from, random.nextBoolean() ? money : points),
                        "/take",
                        random.nextBoolean() ? "{}" : "{'amount':1}");
            case 6 -> end(to, hold(from, points + ",'price':{'amount':7}"), "/accept", "{}");
            default -> hold(from, random.nextBoolean() ? money : points);
        }
    }

    private String hold(Party payer, String fields) {
        return pay(payer, "/holds", "{" + fields + ",'seconds':3600}")
                .at("/operations/0/hold/id")
                .asText();
    }

    /** The payee's best node may lack the hold's block for a moment. */
    private void end(Party payee, String hold, String action, String body) {
        Patience.until(
                "the payee's node knows the hold",
                () -> hold.isEmpty()
                        || !pay(payee, "/holds/" + hold + action, body)
                                .path("code")
                                .asText()
                                .equals("unknown-hold"));
    }

    private JsonNode operate(Party party, String operation) {
        return pay(party, "/operations", "{'operations':[" + operation + "]}");
    }

    private JsonNode pay(Party party, String route, String body) {
        return party.client().pay(party.path() + route, "request-" + requests++, body);
    }

    private void payFromTreasury(Party payee, long mon) {
        Transaction payment = treasury.transfer(
                genesis.networkHash(), Address.parse(payee.address(), "rns").key(), Amount.ofMon(mon), Amount.ofMon(1));
        node.post("/transactions", "{'raw':'" + HexFormat.of().formatHex(payment.toBytes()) + "'}");
    }

    /** Reads a service's events from the beginning up to its newest entry, as a webhook gets them again after a rollback. */
    private void listen(Party party) throws IOException, InterruptedException {
        Set<String> missing = new HashSet<>();
        for (String query = ""; query != null; ) {
            JsonNode page = party.client().get("/entries?limit=100" + query);
            page.path("entries").forEach(entry -> missing.add(entry.path("id").asText()));
            query = page.has("next") ? "&after=" + page.path("next").asText() : null;
        }
        party.client().lines("/events?types=entry&after=0", line -> {
            if (line.startsWith("data:{\"")) {
                JsonNode event = read(line.substring("data:".length()));
                heard.putIfAbsent(event.path("id").asText(), event);
                missing.remove(event.path("id").asText());
            }
            return missing.isEmpty();
        });
    }

    private void assertSums(Party party) {
        long points = 0;
        for (JsonNode lot : node.get("/accounts/" + party.address() + "/lots").path("lots")) {
            points += lot.path("expired").asBoolean() ? 0 : lot.path("amount").asLong();
        }
        assertThat(sum(party, "RNS", "quantity")
                        .movePointRight(Amount.COIN_DECIMALS)
                        .longValueExact())
                .isEqualTo(
                        node.get("/accounts/" + party.address()).path("balance").asLong());
        assertThat(sum(party, "POINT", "quantity").longValueExact()).isEqualTo(points);
        assertThat(List.of(sum(party, "RNS", "heldQuantity"), sum(party, "POINT", "heldQuantity")))
                .allMatch(held -> held.signum() == 0);
    }

    private BigDecimal sum(Party party, String symbol, String field) {
        return heard.values().stream()
                .filter(event -> event.path("address").asText().equals(party.address())
                        && event.path("symbol").asText().equals(symbol))
                .map(event -> new BigDecimal(event.path(field).asText()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** The closing row of an open period has the time of each request. */
    private void assertSameTables(Party party, String asset) {
        Predicate<String> isClosing = line -> line.contains("\"closing\"");
        String query = "/statement.csv?zone=Asia/Tokyo" + asset;
        Patience.await()
                .untilAsserted(() -> assertThat(party.client().lines(party.path() + query, isClosing))
                        .hasSizeGreaterThan(2)
                        .isEqualTo(new PatientClient(explorer.url())
                                .lines("/api/address/" + party.address() + query, isClosing)));
    }

    private static JsonNode read(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
