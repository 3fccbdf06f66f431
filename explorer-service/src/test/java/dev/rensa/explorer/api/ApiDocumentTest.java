package dev.rensa.explorer.api;

import static io.restassured.RestAssured.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.explorer.fixture.SplitNetwork;
import io.quarkus.test.common.TestResourceScope;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What programs read of the API before they call it. */
@QuarkusTest
@WithTestResource(value = SplitNetwork.class, scope = TestResourceScope.MATCHING_RESOURCES)
class ApiDocumentTest {

    private JsonNode document;

    @BeforeEach
    void read() throws IOException {
        document = new ObjectMapper().readTree(get("/q/openapi?format=json").asByteArray());
    }

    @Test
    void shouldDescribeEveryAnswerWithItsType() {
        List<String> without = new ArrayList<>();
        forEveryOperation((name, operation) -> {
            for (var response : operation.path("responses").properties()) {
                JsonNode content = response.getValue().path("content");
                if (content.isEmpty()
                        || content.valueStream()
                                .anyMatch(type -> type.path("schema").isEmpty())) {
                    without.add(name + " " + response.getKey());
                }
            }
        });

        assertThat(without).isEmpty();
    }

    /** The scanner omits the success of an operation that declares only errors. */
    @Test
    void shouldDescribeTheSuccessOfEveryOperation() {
        forEveryOperation(
                (name, operation) -> assertThat(operation.path("responses").fieldNames())
                        .toIterable()
                        .as(name)
                        .anyMatch(status -> status.startsWith("2")));
    }

    /** The contracts of the nodes lie on the class path too. */
    @Test
    void shouldDescribeNoCallsOfNodes() {
        assertThat(document.path("paths").fieldNames())
                .toIterable()
                .isNotEmpty()
                .allMatch(path -> path.startsWith("/api/"));
    }

    @Test
    void shouldSayWhichErrorsOccur() {
        assertThat(document.at("/paths/~1api~1block~1{hash}/get/responses").fieldNames())
                .toIterable()
                .contains("200", "400", "404", "503");
        assertThat(document.at("/paths/~1api~1lab~1split/post/responses").fieldNames())
                .toIterable()
                .contains("400", "403", "409", "415");
        assertThat(document.at("/paths/~1api~1index~1rebuild/post/responses").fieldNames())
                .toIterable()
                .contains("202")
                .doesNotContain("200");
        assertThat(document.at("/paths/~1api~1block~1{hash}/get/responses/404/content")
                        .fieldNames())
                .toIterable()
                .containsExactly("application/problem+json");
    }

    @Test
    void shouldBoundEveryNameAndNumber() {
        List<String> unbounded = new ArrayList<>();
        forEveryOperation((name, operation) -> {
            for (JsonNode parameter : operation.path("parameters")) {
                JsonNode schema = parameter.path("schema");
                boolean number = schema.path("type").asText().matches("integer|number");
                boolean path = parameter.path("in").asText().equals("path");
                if (number ? !(schema.has("minimum") && schema.has("maximum")) : path && !schema.has("pattern")) {
                    unbounded.add(name + " " + parameter.path("name").asText());
                }
            }
        });

        assertThat(unbounded).isEmpty();
    }

    @Test
    void shouldGiveTheFormatOfCursorsAndListsInQueries() {
        List<String> withPattern = new ArrayList<>();
        forEveryOperation((name, operation) -> {
            for (JsonNode parameter : operation.path("parameters")) {
                if (parameter.path("schema").has("pattern")) {
                    withPattern.add(name + " " + parameter.path("name").asText());
                }
            }
        });

        assertThat(withPattern)
                .contains(
                        "get /api/address/{address}/history after",
                        "get /api/reorganisations after",
                        "get /api/replay after",
                        "get /api/lab/odds attackers",
                        "get /api/events types");
    }

    /** Generators name the methods of a client after the operations. */
    @Test
    void shouldNameEveryOperation() {
        List<String> ids = new ArrayList<>();
        forEveryOperation((name, operation) -> {
            assertThat(operation.has("operationId")).as(name).isTrue();
            ids.add(operation.path("operationId").asText());
        });

        assertThat(ids).contains("getBlock", "submitTransaction").doesNotHaveDuplicates();
    }

    @Test
    void shouldHoldOnlyTypesOfItsOwn() {
        assertThat(document.at("/components/schemas").fieldNames())
                .toIterable()
                .doesNotContain("OutboundSseEvent", "MediaType", "StatusInfo1")
                .contains("TransactionStatus", "TransactionProofView", "Problem");
        assertThat(document.at("/components/schemas/ReplayEvent/properties/data/type")
                        .asText())
                .isEqualTo("object");
    }

    private void forEveryOperation(BiConsumer<String, JsonNode> check) {
        for (var path : document.path("paths").properties()) {
            path.getValue()
                    .properties()
                    .forEach(operation -> check.accept(operation.getKey() + " " + path.getKey(), operation.getValue()));
        }
    }
}
