package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import is repeated after erasures, before and after a restore, as docs/shop/operations.md says. */
@Tag("long")
class MoveInIT {

    /** The customers 4 and 5 have ordinary wallets already. */
    private static final String TABLE = """
            customer,name,balance
            1,Aiko,100
            2,Ren,20
            3,Mio,3
            4,Jiro,0
            5,Yui,4000
            """;

    private final int portOffset = LocalPorts.freeOffset();

    @TempDir
    Path home;

    @TempDir
    Path work;

    private RensaScript rensa;

    @BeforeEach
    void startNetwork() {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .with("RENSA_HOME", home);
        run("up", "--no-build", "--quorum=1", "--nodes=1", "--port-offset=" + portOffset);
    }

    @AfterEach
    void deleteNetwork() {
        rensa.run("reset", "--yes");
    }

    @Test
    void shouldCreateNoErasedCustomerAgainAndIssueNothingTwice() throws IOException, InterruptedException {
        Files.writeString(work.resolve("members.csv"), TABLE);
        Files.writeString(work.resolve("passphrase"), "a long passphrase");
        run("wallet", "create", "cafe", "--coins", "5");
        run("asset", "create", "POINT", "--issuer", "cafe", "--yes");
        run("wallet", "backup", file("backups"), "--passphrase-file", file("passphrase"));
        run("wallet", "create", "4");
        run("wallet", "create", "5");
        assertThat(moveIn()).contains("Created 3 wallets for 5 customers");
        Map<String, String> imported = customers();
        List<String> erased = List.of(imported.remove("2"), imported.remove("4"), imported.remove("5"));
        erased.forEach(id -> run("wallet", "erase", id, "--yes"));
        List<String> cards = Files.readAllLines(work.resolve("cards.csv"));

        assertThat(moveIn()).contains("no wallet and no card: 3, 5, 6.");

        assertThat(customers()).isEqualTo(imported);
        assertThat(Files.readAllLines(work.resolve("cards.csv"))).isEqualTo(cards);
        assertIssuedOnce();

        restoreWallet(erased);
        assertLostPayoutCannotBeGivenUp();
        assertThat(moveIn()).contains("no wallet and no card: 3, 5, 6.");

        assertThat(customers()).isEqualTo(imported);
        assertThat(get("/wallets").toString()).doesNotContain("Ren", "Jiro", "Yui");
        assertIssuedOnce();
    }

    private void restoreWallet(List<String> erased) throws IOException {
        run("kill", "wallet");
        Files.move(home.resolve("wallet"), home.resolve("wallet.old"));
        run("wallet", "restore", file("backups"), "--passphrase-file", file("passphrase"));
        run("start", "wallet");
        erased.forEach(id -> run("wallet", "erase", id, "--again", "--yes"));
        Await.until(
                "the restore is confirmed",
                Patience.BOUND,
                () -> rensa.run("wallet", "review").output(),
                () -> rensa.run("wallet", "review", "--confirm", "--yes").succeeded());
    }

    private void assertLostPayoutCannotBeGivenUp() throws IOException, InterruptedException {
        String cafe = get("/wallets?reference=cafe").at("/wallets/0/id").asText();
        HttpRequest close = HttpRequest.newBuilder(url("/wallets/" + cafe + "/closed-keys"))
                .header("Idempotency-Key", "move-in-POINT")
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            // The wallet answers `busy` while it searches for lost accounts.
            Patience.await().untilAsserted(() -> {
                String answer =
                        http.send(close, HttpResponse.BodyHandlers.ofString()).body();
                assertThat(new ObjectMapper().readTree(answer).path("code").asText())
                        .as(answer)
                        .isEqualTo("idempotency-key-paid");
            });
        }
    }

    private String moveIn() {
        return run("move-in", file("members.csv"), "--asset", "POINT", "--cards", file("cards.csv"), "--yes");
    }

    /** The ids of the wallets by their references. */
    private Map<String, String> customers() throws IOException {
        Map<String, String> ids = new TreeMap<>();
        for (JsonNode wallet : get("/wallets").path("wallets")) {
            if (wallet.path("reference").asText().matches("\\d")) {
                ids.put(wallet.path("reference").asText(), wallet.path("id").asText());
            }
        }
        return ids;
    }

    private void assertIssuedOnce() {
        assertThat(run("asset", "show", "POINT")).containsPattern("\\b4,?123\\b");
    }

    private JsonNode get(String path) throws IOException {
        try (var answer = url(path).toURL().openStream()) {
            return new ObjectMapper().readTree(answer);
        }
    }

    private URI url(String path) {
        return URI.create("http://127.0.0.1:" + (8090 + portOffset) + path);
    }

    private String file(String name) {
        return work.resolve(name).toString();
    }

    private String run(String... arguments) {
        RensaScript.Outcome outcome = rensa.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
