package dev.rensa.explorer;

import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;

/** The packages of the explorer and the direction of their dependencies. */
class HouseRulesTest extends PackageRules {

    /** Each package and those that it may import. */
    private static final Map<String, Set<String>> PACKAGES = Map.ofEntries(
            Map.entry("observe", Set.of()),
            Map.entry("tree", Set.of("observe")),
            Map.entry("passport", Set.of("observe")),
            Map.entry("lab", Set.of("observe")),
            Map.entry("traffic", Set.of("observe")),
            Map.entry("link", Set.of("observe")),
            Map.entry("quorum", Set.of("observe")),
            Map.entry("store", Set.of()),
            Map.entry("index", Set.of("observe", "store")),
            Map.entry("history", Set.of("tree", "passport", "store")),
            Map.entry(
                    "api",
                    Set.of("observe", "tree", "passport", "link", "quorum", "lab", "traffic", "index", "history")),
            Map.entry("web", Set.of("api", "lab", "link", "traffic")),
            Map.entry(
                    "app",
                    Set.of(
                            "observe",
                            "tree",
                            "passport",
                            "link",
                            "quorum",
                            "lab",
                            "index",
                            "history",
                            "store",
                            "traffic",
                            "api")));

    HouseRulesTest() {
        super("dev.rensa.explorer", PACKAGES);
    }
}
