package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A page whose files and commands a test uses as an operator does, in the namespace {@code rensa}. */
public enum OperatorPage {
    PRODUCTION("docs/operate/production.md"),
    RESTORE("docs/operate/restore.md"),
    UPGRADES("docs/operate/upgrades.md");

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    /** A fenced block, or an indented one in a numbered step. */
    private static final Pattern BLOCK = Pattern.compile("(?m)^```\\w+\\n((?s:.*?))^```|(?:^ {7}.*\\n)+");

    private final String path;

    OperatorPage(String path) {
        this.path = path;
    }

    /** The first code block that contains these words. */
    public String block(String words) {
        try {
            return BLOCK.matcher(Files.readString(ROOT.resolve(path)))
                    .results()
                    .map(block -> block.group(1) == null ? block.group() : block.group(1))
                    .filter(block -> block.contains(words))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(path + " has no code block with " + words));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs that block in a folder, and returns its output. The block must succeed. kubectl's context stays as it is. */
    public String run(Path folder, String words) {
        String commands = block(words)
                .replaceAll("kubectl|\\./rensa job \\S+", "$0 --namespace rensa")
                .replace("./rensa ", "\"$ROOT/rensa\" ");
        RensaScript.Outcome outcome = RensaScript.at(Path.of("/usr/bin/env"))
                .with("ROOT", ROOT)
                .with("FOLDER", folder)
                .run("bash", "-ec", "PATH=$PATH:$(\"$ROOT/rensa\" chart tools)\ncd \"$FOLDER\"\n" + commands);
        assertThat(outcome.succeeded()).as("%s%s", commands, outcome.output()).isTrue();
        return outcome.output();
    }
}
