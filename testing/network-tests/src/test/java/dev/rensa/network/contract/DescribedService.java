package dev.rensa.network.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.cli.rest.JsonClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A service that runs, with its OpenAPI document.
 *
 * @param document file that holds the document
 */
record DescribedService(String name, URI url, Path document) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch");

    /** Saves the document that the service publishes. */
    static DescribedService read(String name, URI url, Path folder) {
        Path document = folder.resolve(name + ".json");
        try {
            Files.write(document, new JsonClient(url).getBytes("/q/openapi?format=json", "application/json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new DescribedService(name, url, document);
    }

    /** A service with its file of docs/openapi. */
    static DescribedService published(String name, URI url) {
        return new DescribedService(
                name, url, Path.of(System.getProperty("rensa.root"), "docs/openapi", name + ".json"));
    }

    /** An operation, named by method and path. */
    record Operation(String name, JsonNode description) {
        String id() {
            return description.path("operationId").asText();
        }

        String method() {
            return name.substring(0, name.indexOf(' ')).toUpperCase(Locale.ROOT);
        }

        String path() {
            return name.substring(name.indexOf(' ') + 1);
        }

        /** The names of its parameters in the query or in the path. */
        List<String> parameters(String place) {
            return description
                    .path("parameters")
                    .valueStream()
                    .filter(parameter -> parameter.path("in").asText().equals(place))
                    .map(parameter -> parameter.path("name").asText())
                    .toList();
        }

        List<String> bodyTypes() {
            return description
                    .at("/requestBody/content")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .toList();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        json().path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().stream()
                        .filter(entry -> METHODS.contains(entry.getKey()))
                        .map(entry -> new Operation(entry.getKey() + " " + path.getKey(), entry.getValue()))
                        .forEach(operations::add));
        return operations;
    }

    JsonNode schemas() {
        return json().at("/components/schemas");
    }

    JsonNode json() {
        try {
            return JSON.readTree(Files.readAllBytes(document));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
