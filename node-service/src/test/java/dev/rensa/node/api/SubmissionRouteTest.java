package dev.rensa.node.api;

import static io.restassured.RestAssured.config;
import static io.restassured.RestAssured.given;
import static io.restassured.config.EncoderConfig.encoderConfig;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.RejectionStatus;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A query sends a request through Jakarta REST. Clients must see no difference between the two paths. */
@QuarkusTest
@QuarkusTestResource(TestNetwork.class)
class SubmissionRouteTest {

    private static final int SENDER = 47;

    @Test
    void shouldAcceptAsJakartaRestDoes() {
        Map<String, Object> transfer = ApiClient.fields(TestNetwork.transfer(SENDER, 0, 1, 10));
        ApiClient.submitJson(transfer).statusCode(200);

        assertSameResponse(200, transfer, Map.of());

        ApiClient.mine(1);
    }

    @Test
    void shouldRefuseAsJakartaRestDoes() {
        Map<String, Object> forged = ApiClient.fields(TestNetwork.transfer(SENDER, 1, 1, 10));
        forged.put("signature", "01".repeat(64));

        assertSameResponse(RejectionStatus.of(RejectionReason.INVALID_SIGNATURE), forged, Map.of());
        assertSameResponse(400, "{\"sender\": }", Map.of());
        assertSameResponse(400, "null", Map.of());
        assertSameResponse(403, forged, Map.of("Origin", "https://shop.example"));
    }

    @Test
    void shouldAnswerAShortBatchAsJakartaRestDoes() {
        byte[] forged = TestNetwork.transfer(SENDER, 1, 1, 10).toBytes();
        forged[forged.length - 1] ^= 1;
        byte[] batch = Arrays.copyOf(forged, forged.length + 3);

        Response direct = given().contentType(NodeApi.PACKED)
                .config(config().encoderConfig(
                                encoderConfig().appendDefaultContentCharsetToContentTypeIfUndefined(false)))
                .body(batch)
                .post("/transactions/batch");
        Response general = given().contentType(NodeApi.PACKED)
                .accept("application/*")
                .body(batch)
                .post("/transactions/batch");

        assertThat(direct.jsonPath().getInt("rejected")).isEqualTo(2);
        assertThat(direct.contentType()).isEqualTo(general.contentType());
        assertThat(direct.asString()).isEqualTo(general.asString());
    }

    private static void assertSameResponse(int status, Object body, Map<String, String> headers) {
        Response direct = post("/transactions", body, headers);
        Response general = post("/transactions?dryRun=false", body, headers);

        assertThat(direct.statusCode()).isEqualTo(status).isEqualTo(general.statusCode());
        assertThat(direct.contentType()).isEqualTo(general.contentType());
        assertThat(direct.asString()).isEqualTo(general.asString());
    }

    private static Response post(String path, Object body, Map<String, String> headers) {
        return given().contentType("application/json")
                .headers(headers)
                .body(body)
                .post(path);
    }
}
