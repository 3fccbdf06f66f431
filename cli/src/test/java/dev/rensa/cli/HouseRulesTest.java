package dev.rensa.cli;

import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;

/** Commands use the REST clients, and never each other. */
class HouseRulesTest extends PackageRules {

    HouseRulesTest() {
        super(
                "dev.rensa.cli",
                Map.of(
                        "rest", Set.of(),
                        "local", Set.of(),
                        "demo", Set.of("rest", "local"),
                        "status", Set.of("rest", "local"),
                        "training", Set.of("rest")));
    }
}
