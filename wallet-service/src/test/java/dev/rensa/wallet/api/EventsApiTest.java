package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.FakeReceiver;
import dev.rensa.wallet.fixture.Rounds;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Events over real HTTP: the stream and webhooks. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class EventsApiTest {

    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();

    FakeChain chain;

    @Inject
    MeterRegistry registry;

    @TestHTTPResource("/")
    URI base;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeEach
    void waitForNodes() {
        until(() -> when().get("/status").path("ready"));
    }

    @Test
    void shouldFindALaterAccountOfImportedWordsAndReportThatSomebodyElsePaysFromIt() throws Exception {
        try (Mnemonic words = Mnemonic.generate(new SecureRandom(), 12);
                PrivateKey second = AccountPath.derive(words.toSeed(""), 1)) {
            chain.fund(second.publicKey(), 50);
            String wallet = given().contentType("application/json")
                    .body(Map.of("label", "again", "mnemonic", words.words()))
                    .post("/wallets")
                    .path("id");
            until(() -> when().get("/wallets/" + wallet).<Integer>path("balance") == 50);

            Transaction foreign = TransferBody.of(
                            Genesis.networkId(chain.network()),
                            second.publicKey(),
                            0,
                            PublicKey.fromHex("33".repeat(32)),
                            Amount.ofMon(1))
                    .sign(second, chain.network(), new byte[32]);
            chain.submit(List.of(foreign));
            chain.mine();

            String id = foreign.id().toHex();
            assertThat(listen("/events?after=0&types=chain", null, line -> line.contains(id)))
                    .contains("event:chain")
                    .anyMatch(line -> line.contains("\"type\":\"chain.ahead\""));
            until(() -> String.valueOf(when().get("/status").<Object>path("reconciliation.lastDivergence.detail"))
                    .contains(id));
            assertThat(registry.get("rensa.wallet.chain.diverged").gauge().value())
                    .isPositive();
        }
    }

    @Test
    void shouldAnnounceTheEntryOfATransferAndResumeAfterIt() throws Exception {
        String transfer = pay();
        mineUntilFinal(transfer);

        List<String> lines = listen("/events?after=0&types=entry", null, line -> line.contains(transfer));

        JsonPath event = JsonPath.from(lines.getLast().substring("data:".length()));
        JsonPath list = when().get("/entries?transaction=" + event.getString("transactionId"))
                .jsonPath();
        assertThat(lines).contains("event:entry");
        assertThat(event.getMap("$"))
                .containsEntry("type", "entry.final")
                .containsAllEntriesOf(list.getMap("entries[-1]"));
        String position = listen("/events", null, line -> line.startsWith("id:"))
                .getLast()
                .replaceAll(".*-", "");
        assertThat(ids(listen(
                                "/events?types=entry,received,transfer,asset-received,asset-transfer,chain&after="
                                        + (Long.parseLong(position) - 1),
                                null,
                                line -> line.startsWith("data:{\""))
                        .stream()
                        .filter(line -> !line.contains("\"entry."))
                        .toList()))
                .as("the position of a listener without entries")
                .containsExactly(position);
        String id = lines.stream()
                .filter(line -> line.startsWith("id:"))
                .toList()
                .getLast()
                .substring("id:".length());
        assertThat(listen("/events?types=entry", id, line -> line.startsWith("event:")))
                .doesNotContain("event:gap");
    }

    @Test
    void shouldTellTheStepsOfATransferAndGoOnFromTheLastId() throws Exception {
        String transfer = pay();
        mineUntilFinal(transfer);

        List<String> whole = listen("/events?after=0&transfer=" + transfer, null, line -> line.contains("\"final\""));

        List<String> types = whole.stream()
                .filter(line -> line.startsWith("data:{\""))
                .map(line -> line.replaceAll(".*\"type\":\"([a-z.]+)\".*", "$1"))
                .toList();
        assertThat(types)
                .containsExactly(
                        "transfer.requested",
                        "transfer.reserved",
                        "transfer.signed",
                        "transfer.submitted",
                        "transfer.mined",
                        "transfer.final");
        List<String> ids = ids(whole);
        List<String> rest = listen("/events?transfer=" + transfer, ids.get(2), line -> line.contains("\"final\""));
        assertThat(ids(rest)).containsExactlyElementsOf(ids.subList(3, ids.size()));
    }

    @Test
    void shouldTellWhatComesToWhoAsksForEndsAlone() throws Exception {
        HttpResponse<InputStream> stream = open("/events?types=transfer.final", null);
        String transfer = pay();
        mineUntilFinal(transfer);

        List<String> lines = read(stream, line -> line.contains(transfer));

        assertThat(lines).filteredOn(line -> line.startsWith("data:{\"")).allMatch(line -> line.contains("\"final\""));
        assertThat(lines).contains("event:transfer");
    }

    @Test
    void shouldAskProxiesNotToBufferEvents() throws Exception {
        HttpResponse<InputStream> stream = open("/events", null);

        assertThat(stream.headers().firstValue("X-Accel-Buffering")).contains("no");
        stream.body().close();
    }

    @Test
    void shouldLogNothingWhenListenersBreakTheirConnections() throws Exception {
        List<LogRecord> troubles = new CopyOnWriteArrayList<>();
        Handler log = new Handler() {
            @Override
            public void publish(LogRecord logged) {
                if (logged.getLevel().intValue() >= Level.WARNING.intValue()
                        && !String.valueOf(logged.getLoggerName()).startsWith("dev.rensa.")) {
                    troubles.add(logged);
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Logger root = Logger.getLogger("");
        root.addHandler(log);
        try {
            for (int i = 0; i < 20; i++) {
                breakStream();
            }
            mineUntilFinal(pay());
        } finally {
            root.removeHandler(log);
        }

        assertThat(troubles)
                .extracting(logged -> logged.getLoggerName() + ": " + logged.getMessage() + ": " + logged.getThrown())
                .isEmpty();
    }

    /** Reads a little of a long answer, and resets the connection while the rest is on its way. */
    private void breakStream() throws IOException {
        try (Socket socket = new Socket(base.getHost(), base.getPort())) {
            socket.setSoLinger(true, 0);
            socket.getOutputStream()
                    .write("GET /events?after=0 HTTP/1.1\r\nHost: localhost\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(200)).hasSize(200);
        }
    }

    @Test
    void shouldSendTheFirstIdTogetherWithTheHeaders() throws IOException {
        for (int connection = 0; connection < 20; connection++) {
            try (Socket socket = new Socket(base.getHost(), base.getPort())) {
                socket.getOutputStream()
                        .write("GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                byte[] packet = new byte[8192];
                int length = socket.getInputStream().read(packet);

                assertThat(new String(packet, 0, length, StandardCharsets.US_ASCII))
                        .startsWith("HTTP/1.1 200")
                        .contains("text/event-stream", "X-Accel-Buffering: no")
                        .containsPattern("\nid:\\d+-\\d+\nevent:position\ndata:\\{}\n\n");
            }
        }
    }

    @Test
    void shouldSayThatAnIdIsNoneOfItsOwn() throws Exception {
        assertThat(listen("/events", "from-elsewhere", line -> line.startsWith("event:")))
                .contains("event:gap");
        when().get("/events?types=lost").then().statusCode(400).body("code", equalTo("malformed-request"));
    }

    @Test
    void shouldTellAWebhookUntilItIsRemoved() throws IOException {
        try (FakeReceiver receiver = new FakeReceiver()) {
            String id = given().contentType(ContentType.JSON)
                    .body("{\"label\":\"shop\",\"url\":\"" + receiver.url() + "\",\"types\":[\"transfer.final\"]}")
                    .post("/webhooks")
                    .then()
                    .statusCode(201)
                    .body("secret", startsWith("whsec_"))
                    .extract()
                    .path("id");
            when().post("/webhooks/" + id + "/test").then().statusCode(200).body("delivered", equalTo(true));
            String transfer = pay();

            mineUntilFinal(transfer);
            until(() -> receiver.messages().stream()
                    .anyMatch(message -> message.body().contains(transfer)));
            until(() -> when().get("/webhooks").path("webhooks[0].last.result") != null);

            when().get("/webhooks")
                    .then()
                    .body("webhooks[0].last.result", equalTo("delivered"))
                    .body("webhooks[0].secret", nullValue());
            when().get("/webhooks/" + id + "/deliveries?state=dead").then().body("deliveries.size()", equalTo(0));
            when().post("/webhooks/" + id + "/retry").then().body("deliveries", equalTo(0));
            String moved = receiver.url() + "/moved";
            given().contentType(ContentType.JSON)
                    .body(Map.of("url", moved))
                    .patch("/webhooks/" + id)
                    .then()
                    .body("url", equalTo(moved))
                    .body("secret", nullValue());
            given().contentType(ContentType.JSON)
                    .body(Map.of("url", moved.replace("127.0.0.1", "localhost")))
                    .patch("/webhooks/" + id)
                    .then()
                    .body("code", equalTo("host-not-allowed"));
            when().post("/webhooks/" + id + "/secret").then().body("secret", startsWith("whsec_"));
            assertThat(when().get("/audit").asString()).contains("webhook-changed", "webhook-secret-replaced");
            when().delete("/webhooks/" + id).then().statusCode(204);
            when().delete("/webhooks/" + id).then().statusCode(404).body("code", equalTo("unknown-webhook"));
        }
    }

    @Test
    void shouldRefuseAnUnderscoreInTheHostOnlyWithTls() {
        given().contentType(ContentType.JSON)
                .body(Map.of("label", "x", "url", "https://my_app.localhost/"))
                .post("/webhooks")
                .then()
                .statusCode(400)
                .body("detail", containsString("underscore"));
        given().contentType(ContentType.JSON)
                .body(Map.of("label", "x", "url", "http://my_app.localhost/"))
                .post("/webhooks")
                .then()
                .body("code", equalTo("host-not-allowed"))
                .body("detail", containsString("my_app.localhost"));
    }

    @Test
    void shouldRefuseAHostThatTheOperatorDoesNotAllow() {
        for (String url : List.of("http://169.254.169.254/latest", "http://localhost/x")) {
            given().contentType(ContentType.JSON)
                    .body("{\"label\":\"x\",\"url\":\"" + url + "\"}")
                    .post("/webhooks")
                    .then()
                    .statusCode(422)
                    .body("code", equalTo("host-not-allowed"));
        }
        for (String url : List.of(
                "file:///etc/passwd", "http://user@127.0.0.1/", "127.0.0.1", "http:///x", "http://127.0.0.1/\\ud800")) {
            given().contentType(ContentType.JSON)
                    .body("{\"label\":\"x\",\"url\":\"" + url + "\"}")
                    .post("/webhooks")
                    .then()
                    .statusCode(400);
        }
    }

    @Test
    void shouldMakeABackupAndRestoreNoneOverAWalletThatIsThere() {
        byte[] file = given().contentType(ContentType.JSON)
                .body("{\"passphrase\":\"correct horse battery staple\"}")
                .post("/backup")
                .then()
                .statusCode(200)
                .header("Content-Disposition", containsString("rensa-wallet.backup"))
                .extract()
                .asByteArray();

        restore(file, "correct horse battery staple", 409, "wallet-not-empty");
        restore(file, "incorrect horse", 403, "wrong-passphrase");
        restore(Arrays.copyOf(file, file.length - 5), "correct horse battery staple", 422, "backup-damaged");
        given().multiPart("passphrase", "x").post("/restore").then().statusCode(400);
        given().contentType(ContentType.JSON)
                .body("{\"passphrase\":\"short\"}")
                .post("/backup")
                .then()
                .statusCode(400);
        when().post("/restore/release").then().statusCode(200).body("released", equalTo(0));
    }

    private static void restore(byte[] file, String passphrase, int status, String code) {
        given().multiPart("file", "wallet.backup", file)
                .multiPart("passphrase", passphrase)
                .post("/restore")
                .then()
                .statusCode(status)
                .body("code", equalTo(code));
    }

    private static String pay() {
        return given().contentType(ContentType.JSON)
                .body("{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}")
                .post("/wallets/faucet/transfers")
                .then()
                .statusCode(202)
                .extract()
                .path("id");
    }

    private void mineUntilFinal(String transfer) {
        until(() -> "submitted".equals(when().get("/transfers/" + transfer).path("state")));
        until(() -> {
            chain.mine();
            return "final".equals(when().get("/transfers/" + transfer).path("state"));
        });
    }

    private List<String> listen(String path, @Nullable String lastId, Predicate<String> end) throws Exception {
        return read(open(path, lastId), end);
    }

    private HttpResponse<InputStream> open(String path, @Nullable String lastId) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path)).timeout(Patience.BOUND);
        if (lastId != null) {
            request.header("Last-Event-ID", lastId);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private static List<String> read(HttpResponse<InputStream> stream, Predicate<String> end) throws IOException {
        List<String> lines = new ArrayList<>();
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
            String line = reader.readLine();
            while (line != null) {
                lines.add(line);
                if (end.test(line)) {
                    return lines;
                }
                line = reader.readLine();
            }
        }
        throw new AssertionError("the stream ended with " + lines);
    }

    /** Of events; positions bear ids too. */
    private static List<String> ids(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("data:{\""))
                .map(line -> line.replaceAll(".*\"sequence\":([0-9]+).*", "$1"))
                .toList();
    }

    private static void until(Callable<Boolean> condition) {
        Rounds.await().until(condition);
    }
}
