package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.WalletSteps;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Many transfers in one request. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class TransferBatchApiTest {

    private static final String SHOP = new Address("rns", PublicKey.fromHex("5a".repeat(32))).toString();

    FakeChain chain;

    private String wallet;

    @BeforeEach
    void fund() {
        WalletSteps.awaitNodes();
        wallet = WalletSteps.wallet("Payer " + UUID.randomUUID());
        WalletSteps.fund(wallet, chain);
    }

    @AfterEach
    void mineTheRest() {
        chain.mine(4);
    }

    @Test
    void shouldGiveEachTransferTheResultOfASingleRequest() {
        WalletSteps.wantApproval(wallet);

        batch(List.of(
                        item(wallet, "paid", "0.5"),
                        item(wallet, "large", "2"),
                        item("nobody", "lost", "0.5"),
                        item(wallet, "negative", "-1")))
                .then()
                .statusCode(200)
                .body("results.status", contains(202, 202, 404, 400))
                .body("results[0].transfer.amount", equalTo(50_000_000))
                .body("results[1].approval.state", equalTo("awaiting-approval"))
                .body("results[2].problem.code", equalTo("unknown-wallet"))
                .body("results[2].problem.traceId", notNullValue());

        assertThat(WalletSteps.payments(wallet)).hasSize(1);
    }

    @Test
    void shouldGiveAKeyTheSameMeaningInBothForms() {
        String first = single("first", "1").path("id");

        JsonPath results = batch(
                        List.of(item(wallet, "first", "1"), item(wallet, "second", "1"), item(wallet, "first", "2")))
                .jsonPath();

        assertThat(results.<Boolean>getList("results.replayed")).containsExactly(true, false, false);
        assertThat(results.getString("results[0].transfer.id")).isEqualTo(first);
        assertThat(results.getString("results[2].problem.outcome")).isEqualTo("key-used");
        single("second", "1")
                .then()
                .header("Idempotency-Replayed", "true")
                .body("id", equalTo(results.getString("results[1].transfer.id")));
        assertThat(WalletSteps.payments(wallet)).hasSize(2);
    }

    @Test
    void shouldAcceptNoMoreThanTheWalletHasAndEachKeyOnce() {
        List<Map<String, ?>> twice = IntStream.range(0, 1_000)
                .<Map<String, ?>>mapToObj(number -> item(wallet, "key-" + number / 2, "0.9"))
                .toList();

        JsonPath results = batch(twice).jsonPath();

        assertThat(Set.copyOf(results.<String>getList("results.findAll { it.status == 202 }.transfer.id")))
                .hasSize(11);
        assertThat(results.<String>getList("results.findAll { it.status != 202 }.problem.code"))
                .hasSize(1_000 - 22)
                .containsOnly("insufficient-funds");
        assertThat(WalletSteps.payments(wallet)).hasSize(11);
    }

    @Test
    void shouldWaitUntilAllAreFinal() {
        CompletableFuture<Response> answer = CompletableFuture.supplyAsync(() -> given().contentType(ContentType.JSON)
                .header("Prefer", "wait=50")
                .body(Map.of("transfers", List.of(item(wallet, "a", "1"), item("faucet", "a-" + wallet, "1"))))
                .post("/transfers/batch"));

        Rounds.await().until(() -> {
            chain.mine();
            return answer.isDone();
        });

        answer.join().then().body("results.transfer.state", contains("final", "final"));
    }

    @Test
    void shouldPayNothingOfAMalformedBatch() {
        Map<String, ?> keyless = Map.of("walletId", wallet, "transfer", transfer("1"));

        assertRefused(keyless, "`idempotencyKey` is missing (in `transfers[1]`)");
        assertRefused(null, "`transfers[1]` is missing");
        assertRefused(item(wallet, "\0", "1"), "U+0000 (line 1, column ");
        batch(Collections.nCopies(1_001, item(wallet, "a", "1"))).then().statusCode(400);

        assertThat(WalletSteps.payments(wallet)).isEmpty();
    }

    private void assertRefused(@Nullable Map<String, ?> second, String detail) {
        Response refusal = batch(Arrays.asList(item(wallet, "a", "1"), second));

        assertThat(refusal.statusCode()).isEqualTo(400);
        assertThat(refusal.<String>path("detail")).contains(detail);
    }

    private Response single(String key, String coins) {
        return given().contentType(ContentType.JSON)
                .header("Idempotency-Key", key)
                .body(transfer(coins))
                .post("/wallets/" + wallet + "/transfers");
    }

    private static Response batch(List<Map<String, ?>> items) {
        return given().contentType(ContentType.JSON)
                .body(Map.of("transfers", items))
                .post("/transfers/batch");
    }

    private static Map<String, ?> item(String payer, String key, String coins) {
        return Map.of("walletId", payer, "idempotencyKey", key, "transfer", transfer(coins));
    }

    private static Map<String, ?> transfer(String coins) {
        return Map.of("recipient", SHOP, "asset", "RNS", "quantity", coins);
    }
}
