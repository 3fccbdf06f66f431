package example;

import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.oneOf;

import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.specification.RequestSpecification;
import java.time.Duration;
import java.util.UUID;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

/** A pays B, and every node agrees. It needs a running network with a faucet, such as that of ./rensa up. */
class PaymentTest {

    private static final String WALLET = System.getenv().getOrDefault("RENSA_WALLET_URL", "http://127.0.0.1:8090");
    private static final String EXPLORER = System.getenv().getOrDefault("RENSA_EXPLORER_URL", "http://127.0.0.1:8070");
    private static final String API_KEY = System.getenv().getOrDefault("RENSA_API_KEY", "");

    /** Amounts are whole numbers of mon. */
    private static final int ONE_COIN = 100_000_000;

    @Test
    void shouldPayFromAToBOnEveryNode() {
        wallet().get("/status").then().log().ifError().statusCode(200);
        eventually(() -> wallet().get("/status").then().body("ready", equalTo(true)));
        JsonPath a = post(wallet(), "/wallets", "{\"label\": \"Example A\"}", 201);
        JsonPath b = post(wallet(), "/wallets", "{\"label\": \"Example B\"}", 201);
        String funds = """
                {"address": "%s", "coins": "2"}""".formatted(a.getString("address"));
        awaitOnEveryNode(pay("/faucet", funds));

        String payment = """
                {"recipient": "%s", "amount": %s}""".formatted(b.getString("address"), ONE_COIN);
        JsonPath transfer = pay("/wallets/" + a.getString("id") + "/transfers", payment);

        awaitOnEveryNode(transfer);
        eventually(() ->
                explorer().get("/api/address/" + b.getString("address")).then().body("balance", equalTo(ONE_COIN)));
    }

    /** The explorer asks each node for its chain, so one address is enough to see all nodes of a cluster. */
    private static void awaitOnEveryNode(JsonPath transfer) {
        eventually(() -> {
            String transaction = wallet().get("/transfers/" + transfer.getString("id"))
                    .then()
                    .body("state", oneOf("mined", "final"))
                    .extract()
                    .path("transactionId");
            int height = explorer()
                    .get("/api/tx/" + transaction + "/status")
                    .then()
                    .body("confirmed", equalTo(true))
                    .extract()
                    .path("height");
            explorer()
                    .get("/api/nodes")
                    .then()
                    .body("url", not(empty()))
                    .body("reachable", everyItem(equalTo(true)))
                    .body("onBestChain", everyItem(equalTo(true)))
                    .body("report.height", everyItem(greaterThanOrEqualTo(height)));
        });
    }

    /** A request that is repeated with the same idempotency key pays only once. */
    private static JsonPath pay(String path, String json) {
        return post(wallet().header("Idempotency-Key", UUID.randomUUID().toString()), path, json, 202);
    }

    private static JsonPath post(RequestSpecification request, String path, String json, int expectedStatus) {
        return request.contentType(ContentType.JSON)
                .body(json)
                .post(path)
                .then()
                .log()
                .ifError()
                .statusCode(expectedStatus)
                .extract()
                .jsonPath();
    }

    private static RequestSpecification wallet() {
        RequestSpecification request = given().baseUri(WALLET);
        return API_KEY.isEmpty() ? request : request.header("X-Rensa-Api-Key", API_KEY);
    }

    private static RequestSpecification explorer() {
        return given().baseUri(EXPLORER);
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(assertions);
    }
}
