package dev.rensa.wallet.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.smallrye.openapi.runtime.OpenApiConstants;
import io.quarkus.smallrye.openapi.runtime.OpenApiDocumentService;
import io.smallrye.openapi.runtime.io.Format;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The methods, parameters and bodies of each path, read from the OpenAPI document. Thread-safe. */
@Singleton
class ApiPaths {

    private static final String GET = "GET";

    private final OpenApiDocumentService description;
    private final ObjectMapper json;

    /** Loaded on first use, because the description is complete only after startup. */
    private volatile @Nullable List<Template> templates;

    ApiPaths(OpenApiDocumentService description, ObjectMapper json) {
        this.description = description;
        this.json = json;
    }

    /**
     * What a method takes.
     *
     * @param parameters names of its parameters in the query
     * @param bodies media types of its body
     */
    record Operation(Set<String> parameters, Set<String> bodies) {}

    /** The operations of a path by their methods in upper case; none if the description does not know the path. */
    Map<String, Operation> at(String path) {
        String[] parts = path.split("/", -1);
        Template found = null;
        for (Template template : templates()) {
            if (template.fits(parts) && (found == null || template.literals() > found.literals())) {
                found = template;
            }
        }
        return found == null ? Map.of() : found.operations;
    }

    /** The value of the header Allow for a path. */
    String allowed(String path) {
        Set<String> methods = new TreeSet<>(at(path).keySet());
        if (methods.isEmpty() || methods.contains(GET)) {
            methods.addAll(List.of(GET, "HEAD"));
        }
        methods.add("OPTIONS");
        return String.join(", ", methods);
    }

    private List<Template> templates() {
        List<Template> known = templates;
        if (known == null) {
            known = read();
            templates = known;
        }
        return known;
    }

    private List<Template> read() {
        List<Template> read = new ArrayList<>();
        try {
            byte[] document = description.getDocument(OpenApiConstants.DEFAULT_DOCUMENT_NAME, Format.JSON);
            for (Map.Entry<String, JsonNode> path :
                    json.readTree(document).path("paths").properties()) {
                Map<String, Operation> operations = new TreeMap<>();
                path.getValue()
                        .properties()
                        .forEach(method ->
                                operations.put(method.getKey().toUpperCase(Locale.ROOT), operation(method.getValue())));
                read.add(new Template(path.getKey().split("/", -1), operations));
            }
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the OpenAPI document", e);
        }
    }

    private static Operation operation(JsonNode description) {
        Set<String> parameters = new TreeSet<>();
        for (JsonNode parameter : description.path("parameters")) {
            if (parameter.path("in").asText().equals("query")) {
                parameters.add(parameter.path("name").asText());
            }
        }
        Set<String> bodies = new TreeSet<>();
        description.path("requestBody").path("content").fieldNames().forEachRemaining(bodies::add);
        return new Operation(parameters, bodies);
    }

    /** A path of the description, such as {@code /wallets/{id}}. */
    private static final class Template {
        private final String[] parts;
        private final Map<String, Operation> operations;

        private Template(String[] parts, Map<String, Operation> operations) {
            this.parts = parts;
            this.operations = operations;
        }

        private boolean fits(String[] path) {
            if (path.length != parts.length) {
                return false;
            }
            for (int i = 0; i < parts.length; i++) {
                if (!parts[i].startsWith("{") && !parts[i].equals(path[i])) {
                    return false;
                }
            }
            return true;
        }

        private long literals() {
            long literals = 0;
            for (String part : parts) {
                literals += part.startsWith("{") ? 0 : 1;
            }
            return literals;
        }
    }
}
