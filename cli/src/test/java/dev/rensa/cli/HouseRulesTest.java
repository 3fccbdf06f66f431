package dev.rensa.cli;

import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;

/** Commands use sessions and the terminal, which know no command. */
class HouseRulesTest extends PackageRules {

    HouseRulesTest() {
        super(
                "dev.rensa.cli",
                Map.of(
                        "rest",
                        Set.of(),
                        "local",
                        Set.of("terminal"),
                        "terminal",
                        Set.of(),
                        "session",
                        Set.of("rest", "terminal", "local"),
                        "member",
                        Set.of("terminal", "session", "local"),
                        "command",
                        Set.of("terminal", "session", "local", "demo", "status", "member", "training"),
                        "demo",
                        Set.of("rest", "local"),
                        "status",
                        Set.of("rest", "local", "terminal", "session"),
                        "training",
                        Set.of("rest", "local")));
    }
}
