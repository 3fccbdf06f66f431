package dev.rensa.wallet.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.wallet.api.caller.AccessSettings;
import dev.rensa.wallet.fixture.FakeNetwork;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What programs read of the API before they use it. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class ApiDescriptionTest {

    /** Parameters that are numbers wherever they stand. */
    private static final Set<String> NUMBERS = Set.of("limit", "offset", "from", "account", "index");

    @Test
    void shouldTypeAmountsSoThatAGeneratedClientCanPay() throws IOException {
        JsonNode schemas = description().at("/components/schemas");

        assertThat(schemas.has("JsonNode")).isFalse();
        JsonNode transfer = schemas.at("/NewTransfer/properties");
        for (String field : List.of("amount", "fee", "validUntil", "account")) {
            assertThat(transfer.at("/" + field + "/type").toString()).as(field).contains("integer");
            assertThat(transfer.get(field).has("$ref")).as(field).isFalse();
        }
        assertThat(transfer.at("/coins/type").toString()).contains("string");
        assertThat(transfer.at("/coins/pattern").asText()).isNotEmpty();
        assertThat(schemas.at("/NewTransfer/required").toString()).contains("recipient");
    }

    @Test
    void shouldNameTheCredentialsThatTheWalletTakes() throws IOException {
        JsonNode description = description();

        JsonNode schemes = description.at("/components/securitySchemes");
        assertThat(schemes.properties()).hasSize(2);
        assertThat(schemes.at("/ApiKey/name").asText()).isEqualTo(AccessSettings.KEY_HEADER);
        assertThat(schemes.at("/Token/scheme").asText()).isEqualTo("bearer");
        assertThat(description.at("/paths/~1keys/post/security").toString())
                .isEqualTo("[{\"ApiKey\":[\"admin\"]},{\"Token\":[\"admin\"]}]");
    }

    @Test
    void shouldBoundEveryNumberAndTellEveryStatus() throws IOException {
        List<String> unclear = new ArrayList<>();

        description()
                .at("/paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    String operation = method.getKey() + " " + path.getKey();
                    for (JsonNode parameter : method.getValue().path("parameters")) {
                        JsonNode schema = parameter.get("schema");
                        if (NUMBERS.contains(parameter.get("name").asText())
                                && !schema.path("type").asText().equals("string")
                                && !(schema.has("minimum") && schema.has("maximum"))) {
                            unclear.add(operation + " " + parameter);
                        }
                    }
                    for (String status : List.of("400", "401", "403", "429", "503")) {
                        if (!method.getValue()
                                .at("/responses/" + status)
                                .toString()
                                .contains("/schemas/Problem")) {
                            unclear.add(operation + " " + status);
                        }
                    }
                }));

        assertThat(unclear).isEmpty();
    }

    @Test
    void shouldDeclareWhenToRetry() throws IOException {
        assertThat(description().at("/paths").findValues("responses"))
                .flatMap(responses -> List.of(responses.path("429"), responses.path("503")))
                .map(response -> response.at("/headers/Retry-After/schema/type").asText())
                .containsOnly("integer");
    }

    @Test
    void shouldDescribeAllFormsOfAPayoutAsOneOperation() throws IOException {
        JsonNode payout = description().at("/paths/~1wallets~1{id}~1payouts/post");

        assertThat(payout.path("operationId").asText()).isEqualTo("createPayout");
        assertThat(payout.path("description").asText()).contains("CSV", "spreadsheetml");
        assertThat(payout.at("/requestBody/content").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("application/json", "text/csv");
    }

    /** Generators name the methods of a client after the operations. */
    @Test
    void shouldNameEveryOperation() throws IOException {
        List<String> ids = new ArrayList<>();
        for (var path : description().at("/paths").properties()) {
            for (var method : path.getValue().properties()) {
                assertThat(method.getValue().has("operationId"))
                        .as(method.getKey() + " " + path.getKey())
                        .isTrue();
                ids.add(method.getValue().path("operationId").asText());
            }
        }

        assertThat(ids).contains("createWallet", "createTransfer").doesNotHaveDuplicates();
    }

    private static JsonNode description() throws IOException {
        return new ObjectMapper()
                .readTree(RestAssured.get("/q/openapi?format=json").asString());
    }
}
