package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The header {@code Prefer}: waiting for the end of a payment, and strict handling of parameters. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class PreferencesApiTest {

    private static final String PAYMENT =
            "{\"recipient\":\"" + new Address("rns", PublicKey.fromHex("11".repeat(32))) + "\",\"amount\":1}";

    FakeChain chain;

    @BeforeEach
    void awaitTheNetwork() {
        Rounds.await().until(() -> when().get("/status").path("ready"));
    }

    @Test
    void shouldAnswerWhenAPaymentOrAPayoutIsFinal() {
        var transfer = CompletableFuture.supplyAsync(() -> post("transfers", "handling=strict, wait=600", PAYMENT));
        var payout = CompletableFuture.supplyAsync(() -> post("payouts", "wait=40", "{\"lines\":[" + PAYMENT + "]}"));

        Rounds.await().until(() -> {
            chain.mine();
            return transfer.isDone() && payout.isDone();
        });

        accepted(transfer.join()).header("Preference-Applied", "wait=50").body("state", equalTo("final"));
        accepted(payout.join()).header("Preference-Applied", "wait=40").body("states.final", equalTo(1));
    }

    @Test
    void shouldAnswerWithThePresentStateWhenTheTimeIsOver() {
        String id = accepted(post("transfers", "wait=soon", PAYMENT))
                .header("Preference-Applied", nullValue())
                .extract()
                .path("id");
        Rounds.await().until(() -> when().get("/transfers/" + id).path("state").equals("submitted"));

        given().header("Prefer", "wait=1")
                .get("/transfers/" + id)
                .then()
                .header("Preference-Applied", "wait=1")
                .body("state", equalTo("submitted"));

        String payout = accepted(post("payouts", "none", "{\"lines\":[" + PAYMENT + "]}"))
                .extract()
                .path("id");
        Response both = given().header("Prefer", "handling=strict, wait=1")
                .get("/wallets/faucet/payouts/" + payout + "?limit=1");
        assertThat(both.headers().getValues("Preference-Applied")).containsExactly("handling=strict", "wait=1");
    }

    @Test
    void shouldNameIgnoredParametersAndRefuseThemOnRequest() {
        when().get("/wallets?limit=1&colour=red&色=赤")
                .then()
                .statusCode(200)
                .header("Rensa-Ignored-Parameters", "colour, %E8%89%B2");
        when().get("/wallets?limit=1").then().header("Rensa-Ignored-Parameters", nullValue());
        given().header("Prefer", "handling=strict")
                .get("/wallets?limit=1")
                .then()
                .header("Preference-Applied", "handling=strict");
        when().get("/wallets/faucet?at=2026-01-01").then().statusCode(400).body("detail", containsString("/balance"));
        given().header("Prefer", "Handling=\"Strict\"; x")
                .get("/wallets?limit=1&colour=red")
                .then()
                .statusCode(400)
                .body("detail", containsString("`colour`"));
    }

    @Test
    void shouldNameAnIgnoredKeyAndRefuseItOnRequest() {
        String wallet = "{\"label\":\"keyed\"}";
        String sale = "{\"order\":\"7\",\"card\":\"1\",\"asset\":\"NONE\",\"amount\":1}";

        keyed("k", "wait=1", wallet, "/wallets").statusCode(201).header("Rensa-Ignored-Parameters", "Idempotency-Key");
        keyed("k", "handling=strict", wallet, "/wallets").statusCode(400).body("detail", containsString("no effect"));
        keyed("k", "handling=strict", sale, "/sales").statusCode(400).body("detail", containsString("`order`"));
        keyed("7", "handling=strict", sale, "/sales?shop=none").body("code", equalTo("unknown-wallet"));
        keyed("honoured", "handling=strict", PAYMENT, "/wallets/faucet/transfers")
                .statusCode(202)
                .header("Rensa-Ignored-Parameters", nullValue());
    }

    @Test
    void shouldRefuseAPayoutWhoseQueryAndBodyNameTwoAccounts() {
        keyed(
                        "two-accounts",
                        "wait=1",
                        "{\"account\":1,\"lines\":[" + PAYMENT + "]}",
                        "/wallets/faucet/payouts?account=0")
                .statusCode(400)
                .body("detail", containsString("differ in `account`"));
    }

    private static ValidatableResponse keyed(String key, String prefer, String body, String path) {
        return given().contentType(ContentType.JSON)
                .header("Prefer", prefer)
                .header("Idempotency-Key", key)
                .body(body)
                .post(path)
                .then();
    }

    private static Response post(String resource, String prefer, String body) {
        return given().contentType(ContentType.JSON)
                .header("Prefer", prefer)
                .header("Idempotency-Key", resource + prefer.hashCode())
                .body(body)
                .post("/wallets/faucet/" + resource);
    }

    private static ValidatableResponse accepted(Response response) {
        return response.then().statusCode(202).contentType(ContentType.JSON);
    }
}
