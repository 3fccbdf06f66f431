package dev.rensa.service;

import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;

/** The packages of the base do not depend on each other. */
class HouseRulesTest extends PackageRules {

    HouseRulesTest() {
        super(
                "dev.rensa.service",
                Map.of(
                        "http",
                        Set.of(),
                        "origin",
                        Set.of(),
                        "description",
                        Set.of(),
                        "database",
                        Set.of(),
                        "node",
                        Set.of(),
                        "limit",
                        Set.of(),
                        "nativeimage",
                        Set.of(),
                        "secret",
                        Set.of(),
                        "loop",
                        Set.of()));
    }
}
