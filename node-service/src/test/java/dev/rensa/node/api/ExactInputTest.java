package dev.rensa.node.api;

import static dev.rensa.node.api.ApiClient.expectProblem;
import static dev.rensa.node.api.ApiClient.get;
import static dev.rensa.node.api.ApiClient.withKey;
import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.notNullValue;

import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.transaction.Transaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request is either unambiguous or rejected with the name of the invalid part. */
@QuarkusTest
@QuarkusTestResource(TestNetwork.class)
class ExactInputTest {

    private static final String KEY = "5f0a3c1d9be27746f0c2aa5d1d6b8f3e4c9a7b20e1f4d3c2b1a09f8e7d6c5b4a";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dryRun=1",
                "dryRun=yes",
                "dryRun=on",
                "dryRun=",
                "dryRun",
                "dryRun=true%20",
                "dryRun=true&dryRun=false",
                "dryRun=false&dryRun=true",
                "dryrun=true",
                "dry-run=true"
            })
    void shouldNotSubmitWhatMayBeMeantAsADryRun(String query) {
        Transaction transfer = TestNetwork.transfer(40, 0, 1, 10);

        for (String type : new String[] {NodeApi.PACKED, "application/json"}) {
            Object body = type.equals(NodeApi.PACKED) ? transfer.toBytes() : ApiClient.fields(transfer);
            expectProblem(post(type, body, "/transactions?" + query), 400, "malformed-request")
                    .body("detail", containsString("`dryRun`"));
        }

        expectProblem(get("/transactions/" + transfer.id()), 404, "not-found");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "TRUE"})
    void shouldOnlyTryOutADryRun(String yes) {
        Transaction transfer = TestNetwork.transfer(40, 0, 1, 10);

        post(NodeApi.PACKED, transfer.toBytes(), "/transactions?dryRun=" + yes)
                .statusCode(200)
                .body("dryRun", notNullValue());

        expectProblem(get("/transactions/" + transfer.id()), 404, "not-found");
    }

    /** A batch has no dry run: to pass the parameter over would submit all of it. */
    @Test
    void shouldNotSubmitABatchThatAsksForADryRun() {
        Transaction transfer = TestNetwork.transfer(40, 0, 1, 10);

        expectProblem(
                        post(NodeApi.PACKED, transfer.toBytes(), "/transactions/batch?dryRun=true"),
                        400,
                        "malformed-request")
                .body("detail", containsString("`dryRun`"));

        expectProblem(get("/transactions/" + transfer.id()), 404, "not-found");
    }

    @ParameterizedTest
    @CsvSource({
        "/chain?limit=, limit",
        "/chain?from=, from",
        "/chain?from=&limit=5, from",
        "/chain?limit=5&limit=6, limit",
        "/chain?limit=%2B5, limit",
        "/chain?limit=%EF%BC%95, limit",
        "/chain?limit=5.0, limit",
        "/chain?limit=0x5, limit",
        "/chain?limit=4294967297, limit",
        "/chain?from=99999999999999999999, from",
        "/chain?Limit=5, limit",
        "/chain/raw?from=, from",
        "/chain/raw?from=0&from=1, from",
        "/headers?limit=, limit",
        "/peers?offset=, offset",
        "/peers?limit=, limit",
        "/mempool?limit=, limit",
        "/mempool?order=, order",
        "/mempool?order=fee&order=arrival, order",
        "/mempool?order=Fee, order",
        "/mempool?state=, state",
        "/mempool?sender=, sender",
        "/mempool?after=, after",
        "/events?types=, types",
        "/events?types=block&types=peer, types",
        "/events?types=blocks, types"
    })
    void shouldNameAParameterThatIsNotUnderstood(String path, String parameter) {
        expectProblem(given().urlEncodingEnabled(false).get(path).then(), 400, "malformed-request")
                .body("detail", containsString("`" + parameter + "`"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"forSeconds=", "forSeconds=ten", "forseconds=10", "seconds=10", "forSeconds=5&forSeconds=6"})
    void shouldRefuseAMalformedRequestToPauseMining(String query) {
        expectProblem(withKey().post("/mining/stop?" + query).then(), 400, "malformed-request")
                .body("detail", containsString("`forSeconds`"));
    }

    @Test
    void shouldRefuseUnknownParametersOfReadOnlyCalls() {
        expectProblem(get("/chain?limit=1&_=1767225600000"), 400, "malformed-request")
                .body("detail", containsString("`limit`"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/mine | {'blocks':''}",
                "/mine | {'blocks':'1'}",
                "/mine | {'blocks':true}",
                "/mine | {'blocks':1.0}",
                "/mine | {'blocks':1,'blocks':1000}",
                "/mine | {'Blocks':2}",
                "/mine | {'blocks':1} {'blocks':2}"
            })
    void shouldRefuseAMalformedMiningRequestAndMineNothing(String path, String body) {
        int height = given().get("/status").path("height");

        expectProblem(post("application/json", body.replace('\'', '"'), path), 400, "malformed-request");

        get("/status").body("height", is(height));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'cut':'true'}",
                "{'cut':1}",
                "{'cut':''}",
                "{'cut':true,'forSeconds':''}",
                "{'cut':true,'forSeconds':'60'}",
                "{'cut':true,'forSeconds':60,'forSeconds':61}",
                "{'cut':true,'forseconds':60}",
                "{'lossPercent':0.5}",
                "{'lossPercent':5,'seed':''}"
            })
    void shouldRefuseAMalformedLinkFault(String body) {
        expectProblem(
                withKey()
                        .contentType(ContentType.JSON)
                        .body(body.replace('\'', '"'))
                        .put("/lab/links/" + KEY)
                        .then(),
                400,
                "malformed-request");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DELETE | /status | GET, HEAD, OPTIONS",
                "PUT | /transactions | OPTIONS, POST",
                "GET | /transactions | OPTIONS, POST",
                "GET | /transactions/batch | OPTIONS, POST",
                "GET | /transactions/batch/x | ",
                "POST | /blocks/tip/raw | GET, HEAD, OPTIONS",
                "POST | /events | GET, HEAD, OPTIONS",
                "POST | /lab/links | DELETE, OPTIONS, PUT"
            })
    void shouldListTheMethodsOfAPath(String method, String path, String allowed) {
        if (allowed == null) {
            expectProblem(given().request(method, path).then(), 404, "not-found");
            return;
        }
        expectProblem(given().request(method, path).then(), 405, "method-not-allowed")
                .header("Allow", equalTo(allowed))
                .body("detail", containsString(allowed));
        given().options(path).then().statusCode(200).header("Allow", equalTo(allowed));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/transactions | application/json, application/octet-stream",
                "/transactions/batch | application/octet-stream, application/x-ndjson",
                "/mine | application/json"
            })
    void shouldListTheMediaTypesThatItAccepts(String path, String types) {
        expectProblem(post("text/plain", "x", path), 415, "unsupported-media-type")
                .header("Accept", equalTo(types))
                .body("detail", containsString(types.replace(", ", " or ")));
    }

    @Test
    void shouldListTheMediaTypesThatItProduces() {
        expectProblem(given().accept("text/html").get("/blocks/0/raw").then(), 406, "not-acceptable")
                .body("detail", containsString("application/octet-stream"));
    }

    private static ValidatableResponse post(String type, Object body, String path) {
        RequestSpecification request = withKey().urlEncodingEnabled(false).contentType(type);
        return (body instanceof byte[] bytes ? request.body(bytes) : request.body(body))
                .post(path)
                .then();
    }
}
