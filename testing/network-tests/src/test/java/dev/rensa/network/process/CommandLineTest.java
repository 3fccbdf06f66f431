package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./rensa} says about the commands that its scripts carry out. */
class CommandLineTest {
    @TempDir
    Path home;

    private RensaScript rensa;

    @BeforeEach
    void withADataFolderOfItsOwn() {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
    }

    @Test
    void shouldExplainItself() {
        var outcome = rensa.run();

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.output()).contains("up [options]", "demo", "status", "logs", "down", "reset", "test");
    }

    @Test
    void shouldExplainEachCommandWithoutCarryingItOut() throws Exception {
        String lines = "for name in $ARCHIVE_SOURCE_COMMANDS jdk; do say $name; done";
        List<String> names =
                ScriptParts.run(home, "console archive", lines).output().lines().toList();

        assertThat(names)
                .contains("images", "bench")
                .allSatisfy(name ->
                        assertThat(rensa.run(name, "x", "--help").output()).startsWith("Usage: ./rensa " + name));
        assertThat(rensa.run("help", "test").output()).contains("--seed");
        assertThat(rensa.run("help", "environment").output()).contains("RENSA_HOME");
    }

    @Test
    void shouldAskBeforeTheChartReplacesOtherManifests() throws Exception {
        Path own = Files.writeString(
                Files.createDirectories(home.resolve("k8s/base")).resolve("shop.yaml"), "kind: Pod");

        assertThat(rensa.run("chart", "--to", home.toString()).output()).contains("Replace it?", "Nothing was written");
        assertThat(own).exists();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chart --from here           | Usage: ./rensa chart [--to FOLDER]
        chart --to                  | Usage: ./rensa chart [--to FOLDER]
        images now                  | Usage: ./rensa images
        install now                 | install has no argument 'now'
        install --maven-repository  | --maven-repository takes ID::URL
        install --maven-repository a::file:here               | --maven-repository takes ID::URL
        install --maven-repository a::file://srv/maven        | --maven-repository takes ID::URL
        install --maven-repository a::https://me:pw@a.example | The credentials belong to the server
        kind of                     | Usage: ./rensa kind
        """)
    void shouldSayWhatIsWrongAndWhatToDo(String arguments, String sentence) {
        var outcome = rensa.run(arguments.split(" "));

        assertThat(outcome.output()).contains(sentence);
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @Test
    void shouldExplainItselfBesideACommandAndThroughALink() throws Exception {
        Path link = Files.createSymbolicLink(home.resolve("link"), Path.of(System.getProperty("rensa.root"), "rensa"));

        var outcome = RensaScript.at(link).run("images", "--help");

        assertThat(outcome.output()).startsWith("Usage: ./rensa images [options]");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void shouldSayThatItsFolderIsAFile() throws Exception {
        Path file = Files.createFile(home.resolve("file"));

        var outcome = rensa.with("RENSA_HOME", file).run("up", "--no-build");

        assertThat(outcome.output())
                .isEqualTo(file.toRealPath() + " is not a folder. Set RENSA_HOME to another one.\n");
    }

    @Test
    void shouldSayWhatImagesAndClustersNeed() throws Exception {
        Path empty = Files.createDirectory(home.resolve("empty"));
        for (String tool : new String[] {"bash", "dirname"}) {
            Path usual = Path.of("/usr/bin", tool);
            Files.createSymbolicLink(empty.resolve(tool), Files.exists(usual) ? usual : Path.of("/bin", tool));
        }
        RensaScript bare = rensa.with("PATH", empty);

        assertThat(bare.run("images").output()).contains("Images need docker or podman");
        assertThat(bare.run("kind").output()).contains("kind is missing. https://");
    }

    @Test
    void shouldFindItsFilesWhateverCdpathSays() throws Exception {
        String lines = "cd \"$root\" && cd .. && CDPATH=. \"${OLDPWD##*/}/rensa\" help";

        assertThat(ScriptParts.run(home, "", lines).output()).startsWith("Rensa, a private blockchain");
    }
}
