package dev.rensa.node.api;

import static dev.rensa.node.api.ApiClient.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The description at /q/openapi against the node itself. */
@QuarkusTest
@QuarkusTestResource(TestNetwork.class)
class OpenApiTest {

    private JsonNode description;

    @BeforeEach
    void read() throws JsonProcessingException {
        description = new ObjectMapper()
                .readTree(
                        get("/q/openapi?format=json").statusCode(200).extract().asString());
    }

    @Test
    void shouldDescribeEveryCallAndParameter() {
        assertThat(operations()).hasSizeGreaterThan(25).allSatisfy((name, operation) -> {
            assertThat(operation.path("summary").asText()).as(name).isNotBlank();
            assertThat(operation.path("responses").has("200")).as(name).isTrue();
            assertThat(operation.path("responses").has("503")).as(name).isTrue();
            assertThat(operation.path("parameters"))
                    .allSatisfy(parameter -> assertThat(
                                    parameter.path("description").asText())
                            .as(name + " " + parameter.path("name"))
                            .isNotBlank());
        });
    }

    @Test
    void shouldStateTheSizesOfPagesThatItKeeps() {
        List<String> pages = new ArrayList<>();
        operations()
                .forEach((name, operation) -> operation.path("parameters").forEach(parameter -> {
                    if (parameter.path("name").asText().equals("limit")) {
                        String path = name.substring("get ".length());
                        String url = path.replace("{address}", TestNetwork.address(0))
                                .replace("{asset}", "POINT");
                        long most = parameter.path("schema").path("maximum").longValue();

                        // This network has no assets.
                        get(url + "?limit=" + most).statusCode(path.contains("{asset}") ? 404 : 200);
                        get(url + "?limit=" + (most + 1)).statusCode(400);
                        pages.add(path);
                    }
                }));

        assertThat(pages)
                .containsExactlyInAnyOrder(
                        "/chain",
                        "/chain/raw",
                        "/chain/certified",
                        "/headers",
                        "/mempool",
                        "/peers",
                        "/holds",
                        "/assets",
                        "/assets/{asset}/shops",
                        "/accounts/{address}/lots");
    }

    @Test
    void shouldReferToSchemasThatAreThere() {
        assertThat(description.findValuesAsText("$ref"))
                .isNotEmpty()
                .allSatisfy(reference -> assertThat(
                                description.at(reference.substring(1)).isMissingNode())
                        .as(reference)
                        .isFalse());
    }

    @Test
    void shouldDescribeTheEvents() {
        JsonNode event = description.at("/paths/~1events/get/responses/200/content/text~1event-stream/schema");

        assertThat(event.at("/properties/data/contentSchema/anyOf").findValuesAsText("$ref"))
                .contains("#/components/schemas/BlockConnected", "#/components/schemas/Gap");
        assertThat(description.at("/components/schemas").has("OutboundSseEvent"))
                .isFalse();
    }

    /** By method and path, such as {@code get /status}. */
    private Map<String, JsonNode> operations() {
        Map<String, JsonNode> operations = new TreeMap<>();
        description
                .path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(operation ->
                                operations.put(operation.getKey() + " " + path.getKey(), operation.getValue())));
        return operations;
    }
}
