package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.api.payment.PayoutReader;
import dev.rensa.wallet.fixture.FakeNetwork;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests are understood exactly, or refused with the name of what is wrong. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class ExactRequestsApiTest {

    private static final String RECIPIENT = new Address("rns", PublicKey.fromHex("11".repeat(32))).toString();

    @ParameterizedTest
    @ValueSource(strings = {"maxTransfer", "maxDay", "approvalAbove"})
    void shouldNotTakeAnEmptyLimitForNone(String limit) {
        String id = wallet();
        put("/wallets/" + id + "/policy", "{\"" + limit + "\":7}").statusCode(200);

        for (String empty : new String[] {"\"\"", "\" \"", "null", "true", "7.5", "[]", "\"7,5\""}) {
            put("/wallets/" + id + "/policy", "{\"" + limit + "\":" + empty + "}")
                    .statusCode(400)
                    .body("detail", containsString("`" + limit + "`"));
        }

        given().get("/wallets/" + id + "/policy").then().body(limit, equalTo(7));
    }

    @Test
    void shouldNotPermitEverybodyWhenTheLastRecipientIsRemoved() {
        String path = "/wallets/" + wallet() + "/policy";
        put(path, "{\"recipients\":[]}").statusCode(200);
        put(path, "{\"recipients\":[\"" + RECIPIENT + "\"]}").statusCode(200);

        put(path, "{\"recipients\":[]}").statusCode(409).body("code", equalTo("permits-everybody"));

        given().get(path).then().body("recipients", hasItem(RECIPIENT));
        put(path, "{}").statusCode(200).body("recipients", hasSize(0));
    }

    @ParameterizedTest
    @CsvSource({
        "/wallets?limit=, `limit` is empty",
        "/wallets?limit=5&limit=10, `limit` is given 2 times",
        "/wallets?limit=1e1, `limit` must be a whole number from",
        "/wallets?limit=%EF%BC%95, `limit` must be a whole number from",
        "/wallets?offset=-1, `offset` must be a whole number from",
        "/approvals?state=, `state` is empty",
        "/approvals?state=Approved, `state` must be",
        "/audit?limit=0, `limit` must be a whole number from",
        "/wallets/{id}/transfers?limit=x, `limit` must be a whole number from",
        "/wallets/{id}/payouts?limit=%20, `limit` is empty",
        "/wallets/{id}/received?account=, `account` is empty",
        "/received?before=zz, `before` must be `next`",
        "/events?types=, `types` is empty"
    })
    void shouldNameAParameterThatItCannotRead(String path, String problem) {
        given().urlEncodingEnabled(false)
                .get(path.replace("{id}", wallet()))
                .then()
                .statusCode(400)
                .body("code", equalTo("malformed-request"))
                .body("detail", containsString(problem));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "yes", "on", "", "unpaid", "true&unpaid=false"})
    void shouldNotGuessWhatASwitchMeans(String value) {
        given().urlEncodingEnabled(false)
                .post("/approvals/none/approve?unpaid=" + value)
                .then()
                .statusCode(400)
                .body("detail", containsString("`unpaid`"));
        given().post("/approvals/none/approve?unpaid=true").then().statusCode(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            POST | /keys                  | {'name':'a','role':'spender','wallets':null}           | `wallets` is null
            POST | /webhooks              | {'label':'a','url':'http://127.0.0.1','walletId':null} | `walletId` is null
            POST | /webhooks              | {'label':'a','url':'http://127.0.0.1','types':null}    | `types` is null
            PUT  | /wallets/faucet/policy | {'recipients':null}                                    | `recipients` is null
            PUT  | /wallets/faucet/policy | {'assets':[{'asset':'A','maxDay':null}]}               | `maxDay` is null
            POST | /wallets/faucet/holds  | {'coins':'1','price':null}                             | `price` is null
            POST | /wallets/faucet/operations | {'operations':[{'definition':{'cap':null}}]}       | `cap` is null
            POST | /ledger/adopt          | {'payAgain':1}                                         | `true` or `false`
            POST | /ledger/adopt          | {'payAgain':'true'}                                    | `true` or `false`
            """)
    void shouldNotGuessWhatAFieldMeans(String method, String path, String body, String problem) {
        json().body(body.replace('\'', '"'))
                .request(method, path)
                .then()
                .statusCode(400)
                .body("detail", containsString(problem));
    }

    @Test
    void shouldRefuseAnEmptyIdempotencyKey() {
        json().header("Idempotency-Key", "")
                .body("{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}")
                .post("/wallets/faucet/transfers")
                .then()
                .statusCode(400)
                .body("detail", containsString("`Idempotency-Key` is empty"));
    }

    @Test
    void shouldRefuseASecondIdempotencyKey() {
        json().header("Idempotency-Key", "a", "b")
                .body("{\"recipient\":\"" + RECIPIENT + "\",\"amount\":1}")
                .post("/wallets/faucet/transfers")
                .then()
                .statusCode(400)
                .body("detail", containsString("`Idempotency-Key` is given twice"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/wallets | GET, HEAD, OPTIONS, POST",
                "/wallets/faucet | GET, HEAD, OPTIONS, PATCH",
                "/wallets/faucet/policy | GET, HEAD, OPTIONS, PUT",
                "/vault/lock | OPTIONS, POST",
                "/contacts/aiko | DELETE, OPTIONS, PUT"
            })
    void shouldTellTheMethodsOfAPath(String path, String methods) {
        given().request("PROPFIND", path)
                .then()
                .statusCode(405)
                .header("Allow", methods)
                .body("detail", containsString(methods));
        given().options(path).then().statusCode(204).header("Allow", methods);
    }

    @ParameterizedTest
    @CsvSource({
        "/wallets, application/json",
        "/wallets/faucet/payouts, application/json or " + PayoutReader.XLSX + " or text/csv",
        "/restore, multipart/form-data"
    })
    void shouldTellWhichTypesOfBodiesAPathTakes(String path, String types) {
        given().contentType("application/xml")
                .body("<wallet/>")
                .post(path)
                .then()
                .statusCode(415)
                .header("Accept", types.replace(" or ", ", "))
                .body("detail", containsString("send the body as " + types + ","));
    }

    @Test
    void shouldTakeRecoveryWordsAsTheyAreCopied() {
        json().body("{\"label\":\"copied\",\"mnemonic\":\"1. ozone\u30002. drill\u00a03. grab 4. fiber 5. curtain"
                        + " 6. grace 7. pudding 8. thank 9. cruise 10. elder 11. eight 12. picnic\"}")
                .post("/wallets")
                .then()
                .statusCode(201);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--form--\r\n",
                "--form\r\n",
                "not valid multipart/form-data",
                "--form\r\n-7.67--form--\r\n",
                "--form\r\n: x\r\n\r\n--form--\r\n"
            })
    void shouldTellThatABodyIsNoForm(String body) {
        given().header("Content-Type", "multipart/form-data; boundary=form")
                .body(body.getBytes(StandardCharsets.US_ASCII))
                .post("/restore")
                .then()
                .statusCode(400)
                .body("code", equalTo("malformed-request"));
    }

    private static String wallet() {
        return json().body("{\"label\":\"exact\"}").post("/wallets").path("id");
    }

    private static ValidatableResponse put(String path, String body) {
        return json().body(body).put(path).then();
    }

    private static RequestSpecification json() {
        return given().contentType(ContentType.JSON);
    }
}
