package dev.rensa.wallet.api;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;

import dev.rensa.service.trace.TraceIds;
import dev.rensa.wallet.fixture.FakeNetwork;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.ExtLogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class TraceApiTest {

    private static final String ID = "4bf92f3577b34da6a3ce929d0e0e4736";

    @Test
    void shouldAnswerWithTheCallersTrace() {
        traced().get("/status").then().statusCode(200).header("Trace-Id", ID);
    }

    @Test
    void shouldMakeAnIdForEachRequestWithoutAValidHeader() {
        List<String> ids = List.of(
                when().get("/status").header("Trace-Id"),
                when().get("/status").header("Trace-Id"),
                given().header("traceparent", "00-" + ID).get("/status").header("Trace-Id"));

        assertThat(ids).doesNotHaveDuplicates().doesNotContain(ID).allMatch(id -> id.matches("[0-9a-f]{32}"));
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /wallets/nobody, 404",
        "GET, /no/such/route, 404",
        "PATCH, /status, 405",
        "GET, /wallets?limit=none, 400",
        "GET, /accounts/nonsense/qr.svg, 400",
        "POST, /wallets/faucet/transfers, 400"
    })
    void shouldNameTheTraceInEachRefusal(String method, String path, int status) {
        traced().contentType(ContentType.JSON)
                .request(method, path)
                .then()
                .statusCode(status)
                .header("Trace-Id", ID)
                .body("traceId", equalTo(ID));
    }

    @Test
    void shouldNameItsOwnIdInTheRefusalOfAGuard() {
        Response refusal =
                given().contentType(ContentType.JSON).body("x".repeat(100_000)).post("/wallets");

        assertThat(refusal.statusCode()).isEqualTo(413);
        assertThat(refusal.<String>path("traceId")).isNotNull().isEqualTo(refusal.header("Trace-Id"));
    }

    @Test
    void shouldGiveTheTraceToTheLogLinesOfTheRequest() {
        List<String> traces = new CopyOnWriteArrayList<>();
        ExtHandler lines = new ExtHandler() {
            @Override
            protected void doPublish(ExtLogRecord line) {
                traces.add(String.valueOf(TraceIds.of(line)));
            }
        };
        Logger audit = Logger.getLogger("dev.rensa.audit");
        audit.addHandler(lines);
        try {
            traced().contentType(ContentType.JSON)
                    .body("{\"label\":\"traced\"}")
                    .post("/wallets")
                    .then()
                    .statusCode(201);
        } finally {
            audit.removeHandler(lines);
        }

        assertThat(traces).containsExactly(ID);
    }

    private static RequestSpecification traced() {
        return given().header("traceparent", "00-" + ID + "-00f067aa0ba902b7-01");
    }
}
