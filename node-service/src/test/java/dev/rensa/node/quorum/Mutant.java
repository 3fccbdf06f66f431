package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * A change of one place in the source of node or protocol, which a test must notice.
 *
 * @param type the class, below {@code dev.rensa.node}, or below {@code dev.rensa} if it begins with {@code protocol}
 * @param code what is replaced. Spaces do not matter
 * @param message what the failing test must say, or nothing
 */
public record Mutant(String type, String code, String replacement, String message) {

    /** Reads {@code class | code | replacement}, which {@code | message} may follow. */
    public static Mutant of(String line) {
        List<String> parts = List.of((line + " ").split(" \\| ", -1));
        return new Mutant(
                parts.get(0),
                parts.get(1),
                parts.get(2),
                parts.size() > 3 ? parts.get(3).strip() : "");
    }

    public boolean isOfProtocol() {
        return type.startsWith("protocol.");
    }

    private Path file() {
        return Path.of(
                isOfProtocol() ? "../libs/protocol/src/main/java/dev/rensa" : "src/main/java/dev/rensa/node",
                type.replace('.', '/') + ".java");
    }

    private Matcher find() throws IOException {
        String spaced = code.replace(" ", "")
                .chars()
                .mapToObj(character -> Pattern.quote(Character.toString(character)))
                .collect(Collectors.joining("\\s*"));
        return Pattern.compile(spaced).matcher(Files.readString(file()));
    }

    /** How often the source has the code. */
    public long places() throws IOException {
        return find().results().count();
    }

    /** Writes the changed class into a directory. */
    public void compile(Path directory) throws IOException {
        assertThat(places()).as("places of %s", this).isEqualTo(1);
        Path source = directory.resolve(file().getFileName());
        Files.writeString(source, find().replaceFirst(Matcher.quoteReplacement(replacement)));
        String[] arguments = {"-proc:none", "-d", directory.toString(), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .as("compilation of %s", this)
                .isZero();
    }
}
