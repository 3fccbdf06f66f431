package dev.rensa.explorer.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Which methods each path of the API has and which types they take and give, as the service's own OpenAPI document says. */
@Singleton
class Routes {

    private static final Set<String> READ = Set.of("GET", "HEAD", "OPTIONS");
    private static final Pattern VARIABLE = Pattern.compile("\\{[^}]+}");

    private final OpenApiDocumentService document;
    private final ObjectMapper json;

    /** Loaded on first use. Concurrent loads give the same result. */
    private volatile @Nullable List<Route> routes;

    /** @param operations the description of each by its method */
    private record Route(Pattern path, Map<String, JsonNode> operations) {}

    Routes(OpenApiDocumentService document, ObjectMapper json) {
        this.document = document;
        this.json = json;
    }

    /** Whether the API has the path, with whatever method. */
    boolean has(String path) {
        return !operations(path).isEmpty();
    }

    /** The methods of a path, in alphabetical order. Paths outside the API are read-only pages. */
    Set<String> methods(String path) {
        Set<String> methods = new TreeSet<>(operations(path).keySet());
        if (methods.isEmpty() || methods.contains("GET")) {
            methods.addAll(READ);
        }
        methods.add("OPTIONS");
        return methods;
    }

    /** Media types that a method takes at a path; none if it takes no body, or any. */
    List<String> accepted(String path, String method) {
        JsonNode operation = operations(path).get(method);
        return operation == null ? List.of() : types(operation.at("/requestBody/content"));
    }

    /** Media types in which a method answers at a path. */
    List<String> given(String path, String method) {
        JsonNode operation = operations(path).get(method.equals("HEAD") ? "GET" : method);
        return operation == null ? List.of() : types(operation.at("/responses/200/content"));
    }

    private static List<String> types(JsonNode content) {
        List<String> types = new ArrayList<>();
        content.fieldNames().forEachRemaining(types::add);
        return types;
    }

    private Map<String, JsonNode> operations(String path) {
        Map<String, JsonNode> operations = new TreeMap<>();
        routes().stream()
                .filter(route -> route.path().matcher(path).matches())
                .forEach(route -> route.operations().forEach(operations::putIfAbsent));
        return operations;
    }

    private List<Route> routes() {
        List<Route> known = routes;
        if (known == null) {
            known = read();
            routes = known;
        }
        return known;
    }

    private List<Route> read() {
        try {
            JsonNode paths = json.readTree(document.getDocument("<default>", Format.JSON))
                    .path("paths");
            List<Route> found = new ArrayList<>();
            paths.properties().forEach(path -> {
                Map<String, JsonNode> operations = new TreeMap<>();
                path.getValue()
                        .properties()
                        .forEach(operation ->
                                operations.put(operation.getKey().toUpperCase(Locale.ROOT), operation.getValue()));
                found.add(new Route(pattern(path.getKey()), operations));
            });
            return List.copyOf(found);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the OpenAPI document", e);
        }
    }

    private static Pattern pattern(String template) {
        StringBuilder pattern = new StringBuilder();
        int end = 0;
        for (var variable = VARIABLE.matcher(template); variable.find(); end = variable.end()) {
            pattern.append(Pattern.quote(template.substring(end, variable.start())))
                    .append("[^/]+");
        }
        return Pattern.compile(
                pattern.append(Pattern.quote(template.substring(end))).toString());
    }
}
