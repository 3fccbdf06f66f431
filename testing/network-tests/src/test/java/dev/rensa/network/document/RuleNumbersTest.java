package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The code names every numbered rule of the protocol documents, and no other. */
class RuleNumbersTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Pattern RULE = Pattern.compile("\\b(R-[A-Z]|P-)[0-9]+\\b");

    @Test
    void shouldNameTheSameRulesInCodeAndDocuments() throws IOException {
        Set<String> documented = rulesIn(
                "docs/internals/protocol.md",
                "docs/internals/protocol-assets.md",
                "docs/internals/protocol-joint.md",
                "docs/internals/protocol-holds.md",
                "docs/internals/protocol-peers.md");

        assertThat(documented).contains("R-T1", "R-A1", "P-1");
        assertThat(rulesIn("libs/protocol/src/main/java", "node-service/src/main/java"))
                .containsExactlyInAnyOrderElementsOf(documented);
    }

    private static Set<String> rulesIn(String... places) throws IOException {
        Set<String> rules = new TreeSet<>();
        for (String place : places) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(place))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    RULE.matcher(Files.readString(file))
                            .results()
                            .map(MatchResult::group)
                            .forEach(rules::add);
                }
            }
        }
        return rules;
    }
}
