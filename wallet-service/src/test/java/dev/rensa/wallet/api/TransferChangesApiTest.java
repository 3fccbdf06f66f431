package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNetwork;
import dev.rensa.wallet.fixture.Rounds;
import dev.rensa.wallet.fixture.TestWorkbook;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.config.EncoderConfig;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many payments at once, fees by urgency, raised fees and cancelled transfers. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
@Tag("slow")
class TransferChangesApiTest {

    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();

    FakeChain chain;

    @BeforeEach
    void waitForNodes() {
        until(() -> when().get("/status").path("ready"));
    }

    @Test
    void shouldPayManyFromATextOnceAndReportEachLine() {
        String id = wallet(1000);
        String text = "recipient,amount,memo\n" + RECIPIENT + ",1,\"a, b\"\n" + RECIPIENT + ",2,\n";

        String payout = payout(id, "payday", text)
                .statusCode(202)
                .header("Idempotency-Replayed", "false")
                .body("lines", equalTo(2))
                .extract()
                .path("id");
        payout(id, "payday", text)
                .statusCode(202)
                .header("Idempotency-Replayed", "true")
                .body("id", equalTo(payout));
        payout(id, "payday", text + RECIPIENT + ",3,\n")
                .statusCode(422)
                .body("code", equalTo("idempotency-key-reused"));

        mineUntil("/wallets/" + id + "/payouts/" + payout + "?from=1", "transfers[0].state", "final");
        when().get("/wallets/" + id + "/payouts/" + payout + "?limit=1")
                .then()
                .statusCode(200)
                .body("payout.states.final", equalTo(2))
                .body("transfers", hasSize(1))
                .body("transfers[0].memo", equalTo("a, b"))
                .body("next", equalTo(1));
    }

    @Test
    void shouldAcceptNoLineOfAPayoutWithAWrongOne() {
        String id = wallet(1000);

        payout(id, "wrong", "recipient,amount\n" + RECIPIENT + ",1\nnobody,1\n" + RECIPIENT + ",-1\n")
                .statusCode(422)
                .body("code", equalTo("invalid-lines"))
                .body("detail", containsString("2 of 3 lines"))
                .body("detail", containsString("line 3 of the table: "))
                .body("detail", containsString("line 4 of the table: "));

        when().get("/wallets/" + id + "/transfers").then().body("transfers", hasSize(0));
    }

    @Test
    void shouldReadAPayoutInItsDeclaredEncodingAndRefuseToGuessOne() {
        String id = wallet(1000);
        byte[] text = ("recipient,amount,memo\n" + RECIPIENT + ",1,Café\n").getBytes(Charset.forName("windows-1252"));

        payout(id, "guess", "text/csv", text).statusCode(400).body("detail", containsString("line 2 is not UTF-8"));
        String payout = payout(id, "declared", "text/csv; charset=windows-1252", text)
                .statusCode(202)
                .extract()
                .path("id");

        when().get("/wallets/" + id + "/payouts/" + payout).then().body("transfers.memo", contains("Café"));
    }

    @Test
    void shouldPayAWorkbook() {
        byte[] workbook =
                new TestWorkbook().row("recipient", "amount").row(RECIPIENT, 7).bytes();

        payout(wallet(1000), "workbook", TestWorkbook.MEDIA_TYPE, workbook)
                .statusCode(202)
                .body("lines", equalTo(1));
    }

    @Test
    void shouldRefuseARowOfAPayoutWithMoreCellsThanColumns() {
        String id = wallet(1_000_000_000);

        payout(id, "comma", "recipient,coins\n" + RECIPIENT + ",1,5\n")
                .statusCode(422)
                .body("code", equalTo("invalid-lines"))
                .body("detail", containsString("write decimals with a point"))
                .body("detail", containsString("; line 2 of the table: "));

        when().get("/wallets/" + id + "/transfers").then().body("transfers", hasSize(0));
    }

    @Test
    void shouldEstimateTheFeeByUrgency() {
        String id = wallet(100_000);

        post("/wallets/" + id + "/transfers", payment("\"amount\":1,\"urgency\":\"next\""))
                .statusCode(202)
                .body("fee", equalTo(334));
        post("/wallets/" + id + "/transfers", payment("\"amount\":1,\"urgency\":\"whenever\""))
                .statusCode(400);
    }

    @Test
    void shouldRaiseAFeeAndCancel() {
        String id = wallet(100_000);
        String raised = submitted(id);
        String cancelled = submitted(id);

        post("/wallets/" + id + "/transfers/" + raised + "/fee", "{\"fee\":10}")
                .statusCode(202)
                .body("offeredFee", equalTo(10));
        given().post("/wallets/" + id + "/transfers/" + cancelled + "/cancel")
                .then()
                .statusCode(202)
                .body("cancelling", is(true));
        // Mined before the replacements arrive, the former ones would count.
        PublicKey sender = Address.parse(when().get("/wallets/" + id).path("address"), "rns")
                .key();
        until(() -> chain.submittedFor(sender, 0).size() == 2
                && chain.submittedFor(sender, 1).size() == 2);
        mineUntil("/transfers/" + cancelled, "state", "replaced");

        when().get("/transfers/" + raised).then().body("state", equalTo("final"));
        when().get("/transfers/" + cancelled).then().body("reasonCode", equalTo("cancelled"));
        given().post("/wallets/" + id + "/transfers/" + raised + "/cancel")
                .then()
                .statusCode(409)
                .body("code", equalTo("not-changeable"));
    }

    private String submitted(String id) {
        String transfer = post("/wallets/" + id + "/transfers", payment("\"amount\":1"))
                .statusCode(202)
                .body("validUntil", greaterThan(1000))
                .extract()
                .path("id");
        until(() -> "submitted".equals(when().get("/transfers/" + transfer).path("state")));
        return transfer;
    }

    private static ValidatableResponse payout(String id, String key, String text) {
        return payout(id, key, "text/csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private static ValidatableResponse payout(String id, String key, String type, byte[] text) {
        return given().config(RestAssured.config()
                        .encoderConfig(EncoderConfig.encoderConfig()
                                .appendDefaultContentCharsetToContentTypeIfUndefined(false)
                                .encodeContentTypeAs("text/csv", ContentType.TEXT)))
                .contentType(type)
                .header("Idempotency-Key", key)
                .body(text)
                .post("/wallets/" + id + "/payouts")
                .then();
    }

    private static ValidatableResponse post(String path, String body) {
        return given().contentType(ContentType.JSON).body(body).post(path).then();
    }

    private static String payment(String fields) {
        return "{\"recipient\":\"" + RECIPIENT + "\"," + fields + "}";
    }

    /** A new wallet with coins. */
    private String wallet(long mon) {
        String id = post("/wallets", "{\"label\":\"test\"}").extract().path("id");
        String address = when().get("/wallets/" + id).path("address");
        String drip = post("/faucet", "{\"address\":\"" + address + "\",\"amount\":" + mon + "}")
                .statusCode(202)
                .extract()
                .path("id");
        mineUntil("/transfers/" + drip, "state", "final");
        return id;
    }

    /** The wallet judges what it has read, so the next block comes once the last one was followed. */
    private void mineUntil(String path, String field, String value) {
        Rounds.await().until(() -> {
            boolean holds = value.equals(when().get(path).path(field));
            if (!holds && isFollowed()) {
                chain.mine(FakeNetwork.CONFIRMATIONS);
            }
            return holds;
        });
    }

    private boolean isFollowed() {
        Number followed = when().get("/status").path("followedHeight");
        return followed != null && followed.longValue() == chain.height();
    }

    private static void until(BooleanSupplier condition) {
        Rounds.await().until(condition::getAsBoolean);
    }
}
