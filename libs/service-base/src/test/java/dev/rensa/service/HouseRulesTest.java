package dev.rensa.service;

import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;

/** Which packages of the base may use which. */
class HouseRulesTest extends PackageRules {

    HouseRulesTest() {
        super(
                "dev.rensa.service",
                Map.ofEntries(
                        Map.entry("request", Set.of("http", "description")),
                        Map.entry("http", Set.of("limit", "tls", "listen", "loop", "trace")),
                        Map.entry("origin", Set.of("http", "setting")),
                        Map.entry("books", Set.of("http")),
                        Map.entry("description", Set.of("http")),
                        Map.entry("batch", Set.of()),
                        Map.entry("database", Set.of("batch", "secret", "loop", "progress")),
                        Map.entry("node", Set.of("tls", "progress")),
                        Map.entry("progress", Set.of("loop")),
                        Map.entry("proof", Set.of("node", "limit")),
                        Map.entry("tls", Set.of("loop")),
                        Map.entry("limit", Set.of()),
                        Map.entry("listen", Set.of()),
                        Map.entry("output", Set.of("trace")),
                        Map.entry("trace", Set.of()),
                        Map.entry("nativeimage", Set.of()),
                        Map.entry("secret", Set.of()),
                        Map.entry("setting", Set.of()),
                        Map.entry("page", Set.of()),
                        Map.entry("loop", Set.of())));
    }
}
