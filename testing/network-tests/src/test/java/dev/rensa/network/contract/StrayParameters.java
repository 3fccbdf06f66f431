package dev.rensa.network.contract;

import dev.rensa.network.contract.DescribedService.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives an operation its own parameters and an unknown one, and finds those that it passes over. */
final class StrayParameters {

    private StrayParameters() {}

    /** The requests that were not refused for their query. */
    static List<String> passedOver(Operation operation, PlainHttp http) {
        List<String> passed = new ArrayList<>();
        List<String> own = operation.parameters("query");
        String path = operation.path().replaceAll("[{]\\w+}", "1");
        for (String type : operation.bodyTypes().isEmpty() ? List.of("application/json") : operation.bodyTypes()) {
            PlainHttp typed = http.with("Content-Type", type);
            for (String name : Stream.concat(own.stream(), Stream.of("orderId")).toList()) {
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
}
