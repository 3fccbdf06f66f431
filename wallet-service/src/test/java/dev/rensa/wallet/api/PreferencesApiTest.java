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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The header {@code Prefer}: waiting for the end of a payment. Input that would have no effect is refused. */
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
        assertThat(transfer.join().<List<?>>path("history"))
                .isNotEmpty()
                .isEqualTo(when().get("/transfers/" + transfer.join().<String>path("id"))
                        .<List<?>>path("history"));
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
    void shouldRefuseAnUnknownParameterWithTheValidNames() {
        for (String query : List.of("orderId=2", "transactionId=0", "status=orphaned", "_=1")) {
            when().get("/wallets/faucet/received?" + query)
                    .then()
                    .statusCode(400)
                    .body("detail", containsString("`" + query.split("=", 2)[0] + "`, but this call takes only"))
                    .body("detail", containsString("`memo`"));
        }
        when().get("/wallets/faucet?at=2026-01-01").then().statusCode(400).body("detail", containsString("takes none"));
    }

    @Test
    void shouldRefuseAKeyThatItCannotHonour() {
        String sale = "{\"order\":\"7\",\"card\":\"1\",\"asset\":\"NONE\",\"amount\":1}";

        for (String path : List.of("/wallets", "/wallets/faucet/accounts", "/wallets/faucet/cards", "/keys")) {
            keyed("k", "wait=1", "{}", path)
                    .statusCode(400)
                    .body("detail", containsString("takes no `Idempotency-Key`"));
        }
        keyed("k", "wait=1", sale, "/sales").statusCode(400).body("detail", containsString("`order`"));
        keyed("7", "wait=1", sale, "/sales?shop=none").body("code", equalTo("unknown-wallet"));
        keyed("honoured", "wait=1", PAYMENT, "/wallets/faucet/transfers").statusCode(202);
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
