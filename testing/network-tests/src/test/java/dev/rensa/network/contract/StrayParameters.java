package dev.rensa.network.contract;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.contract.DescribedService.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Gives each operation the parameters of all others, and finds those that it passes over. */
final class StrayParameters {
    /** These fields are also common names of cache busters. Programs sent a price before it had a meaning. */
    private static final Set<String> MEANINGLESS = Set.of("a", "b", "nonce", "price");

    private static final List<String> CURSORS = List.of("after", "before", "from", "offset", "cursor", "page");

    private final Set<String> parameters = new TreeSet<>();
    private final Set<String> fields = new TreeSet<>();

    StrayParameters(List<DescribedService> services) {
        for (DescribedService service : services) {
            JsonNode document = service.json();
            for (Operation operation : service.operations()) {
                parameters.addAll(operation.parameters("query"));
                parameters.addAll(operation.parameters("path"));
                addFields(operation.description().path("requestBody"), document);
            }
        }
        fields.removeAll(MEANINGLESS);
    }

    /** The requests that were not refused for their query. */
    List<String> passedOver(Operation operation, PlainHttp http) {
        List<String> passed = new ArrayList<>();
        List<String> own = operation.parameters("query");
        String path = operation.path().replaceAll("[{]\\w+}", "1");
        for (String type : operation.bodyTypes().isEmpty() ? List.of("application/json") : operation.bodyTypes()) {
            PlainHttp typed = http.with("Content-Type", type);
            for (String name : namesFor(operation)) {
                // Only the route that reads a parameter says that it is repeated.
                var answer = typed.send(operation.method(), path + "?" + name + "=1&" + name + "=1", "");
                String expected = "`" + name + (own.contains(name) ? "` is given 2 times" : "`, but this call takes");
                if (answer.status() != 400 || !answer.text().contains(expected)) {
                    passed.add(operation + "?" + name + " as " + type + ": " + answer.status());
                }
            }
        }
        return passed;
    }

    private Set<String> namesFor(Operation operation) {
        List<String> own = operation.parameters("query");
        Set<String> names = new TreeSet<>(own);
        names.addAll(CURSORS);
        if (!operation.method().equals("GET")
                || !Collections.disjoint(own, List.of("after", "before", "limit", "types"))) {
            names.addAll(parameters);
            names.add("dry_run");
            own.stream().filter(name -> name.length() > 3).forEach(name -> names.add(name.substring(1)));
        }
        // All changes share one list of fields, so one of them is enough.
        if (operation.id().equals("createTransfer")) {
            names.addAll(fields);
        }
        return names;
    }

    private void addFields(JsonNode schema, JsonNode document) {
        schema.findValues("properties").forEach(found -> found.fieldNames().forEachRemaining(fields::add));
        schema.findValuesAsText("$ref").forEach(reference -> addFields(document.at(reference.substring(1)), document));
    }
}
