package dev.rensa.network.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.contract.DescribedService.Operation;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files in docs/openapi explain everything, and avoid what breaks generated clients. */
class OpenApiReferenceTest {
    static Stream<DescribedService> services() {
        return Stream.of("node", "wallet", "explorer").map(name -> DescribedService.published(name, URI.create("/")));
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldDescribeEveryOperationParameterAndField(DescribedService service) {
        Map<String, JsonNode> parts = fields(service);
        for (Operation operation : service.operations()) {
            parts.put(operation.id(), operation.description());
            operation
                    .description()
                    .path("parameters")
                    .forEach(each -> parts.put(
                            operation.id() + ".parameter." + each.path("name").asText(), each));
        }

        parts.values().removeIf(part -> part.has("description"));

        assertThat(parts.keySet())
                .as("texts that src/main/resources/openapi lacks")
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldListStatesAndCodesWithoutClosingTheList(DescribedService service) {
        Map<String, JsonNode> fields = fields(service);
        fields.keySet().removeIf(name -> !name.matches(".*[.]state|Problem[.]code"));

        assertThat(fields)
                .isNotEmpty()
                .allSatisfy((name, field) -> assertThat(field.fieldNames())
                        .toIterable()
                        .as(name)
                        .contains("x-extensible-enum")
                        .doesNotContain("enum"));
    }

    @ParameterizedTest
    @MethodSource("services")
    void shouldSuitGenerators(DescribedService service) {
        assertThat(service.json().findValues("not")).isEmpty();
        assertThat(service.operations()).allSatisfy(operation -> {
            assertThat(operation.description().path("responses").fieldNames().next())
                    .startsWith("2");
            assertThat(operation.bodyTypes().indexOf("application/json")).isNotPositive();
            assertThat(operation.method().equals("GET") ? operation.bodyTypes() : List.<String>of())
                    .isEmpty();
        });
    }

    private static Map<String, JsonNode> fields(DescribedService service) {
        Map<String, JsonNode> fields = new TreeMap<>();
        service.schemas()
                .forEachEntry((owner, schema) ->
                        schema.path("properties").forEachEntry((name, field) -> fields.put(owner + "." + name, field)));
        return fields;
    }
}
