package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.MavenModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the main sources of all modules together. */
class SourceTreeTest {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    /** The scripts search the same folders, so a module elsewhere would escape their checks too. */
    @Test
    void shouldFindEveryModuleOfTheParentPom() throws IOException {
        List<Path> declared = Pattern.compile("<module>(.+)</module>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)))
                .toList();

        assertThat(MavenModules.folders(ROOT)).hasSameElementsAs(declared);
    }

    @Test
    void shouldLogThroughOneApi() throws IOException {
        assertThat(sources()).noneMatch(file -> contains(file, "System.getLogger("));
    }

    /** Some languages have their own digits. This also covers the logs, and what libraries format. */
    @Test
    void shouldStartEachProgramWithNeutralFormats() throws IOException {
        assertThat(sources())
                .filteredOn(file ->
                        contains(file, "@QuarkusMain") || file.endsWith("RensaCli.java") || file.endsWith("Bench.java"))
                .hasSize(5)
                .allMatch(file -> contains(file, "Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);"));
    }

    /** These modules also run in programs of others. Write {@code %s}, or name a locale. */
    @Test
    void shouldFormatNoNumberOfALibraryInTheDefaultLocale() throws IOException {
        Pattern number = Pattern.compile("%([0-9]+\\$)?[-+,0-9.]*[df]");
        for (Path file : sources()) {
            if (Stream.of("libs/protocol", "libs/client", "libs/client-junit")
                    .anyMatch(ROOT.relativize(file)::startsWith)) {
                assertThat(Files.readString(file).split(";\\R", -1))
                        .filteredOn(number.asPredicate())
                        .as("statements in %s", file)
                        .allMatch(statement -> statement.contains("Locale.ROOT"));
            }
        }
    }

    /** Qute ignores the first operand of such a condition. */
    @Test
    void shouldNotBeginACompoundElseIfWithANegation() throws IOException {
        assertThat(files("src/main/resources/templates"))
                .allSatisfy(page -> assertThat(page).content().doesNotContainPattern("\\{#else if ![^}]*[|&]"));
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file).contains(text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static List<Path> sources() throws IOException {
        return files("src/main/java");
    }

    private static List<Path> files(String folderInModule) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path folder : MavenModules.folders(ROOT).stream()
                .map(module -> module.resolve(folderInModule))
                .filter(Files::isDirectory)
                .toList()) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        assertThat(sources).isNotEmpty();
        return sources;
    }
}
