package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.RensaScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./rensa} says without a network running. */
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
        assertThat(outcome.output().lines()).hasSizeLessThanOrEqualTo(60);
    }

    @Test
    void shouldExplainEachCommandWithoutCarryingItOut() throws Exception {
        String lines = "for name in $CLI_OTHER_COMMANDS; do say $name; done";
        List<String> names = ScriptParts.run(home, "console cli", lines)
                .output()
                .lines()
                // These have the help of their Java programs, and help has the overview.
                .filter(name ->
                        !Set.of("genesis", "validator-key", "verify", "help").contains(name))
                .toList();

        assertThat(names)
                .contains("reset", "bench")
                .allSatisfy(name ->
                        assertThat(rensa.run(name, "x", "--help").output()).startsWith("Usage: ./rensa " + name));
        assertThat(rensa.run("help", "up").output()).contains("--port-offset");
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
    @CsvSource({"--quorum 1, true", "--quorum 1 --nodes 1, false", "--quorum 4, false", "--nodes 2, false"})
    void shouldSayThatAQuorumHasFurtherNodes(String options, boolean said) throws Exception {
        String lines = "settings_load; settings_parse %s; settings_explain_followers".formatted(options);

        assertThat(ScriptParts.run(home, "console settings genesis", lines).output())
                .isEqualTo(
                        said
                                ? "The network has 3 nodes: 1 voting and 2 following. With --nodes 1 it starts without followers.\n"
                                : "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fly                         | There is no command 'fly'
        help fly                    | There is no command 'fly'
        up --nodes 0                | --nodes takes 1 to 9, not 0
        up --nodes 10               | --nodes takes 1 to 9, not 10
        up --nodes three            | --nodes takes a number, not 'three'
        up --nodes                  | --nodes takes a number, not ''
        up --nodes -1               | --nodes takes a number, not '-1'
        up --nodes=0                | --nodes takes 1 to 9, not 0
        up --node-port 080          | --node-port takes a number, not '080'
        up --wallet-port 70000      | wallet would need port 70000; ports go from 1 to 65535
        up --wallet-port 8082       | Port 8082 would be used twice, the second time by wallet
        up --colour blue            | up has no option '--colour'
        up --lab --colour blue      | up has no option '--colour'
        demo                        | No network is running. Start one first: ./rensa up
        status                      | No network was started yet. Start one: ./rensa up
        logs                        | There are no logs yet
        logs node-7                 | There is no process 'node-7'. There are: node-1 node-2 node-3 wallet explorer
        kill wallet                 | wallet is not running
        kill                        | The name of a process is missing. There are: node-1 node-2 node-3 wallet explorer
        down node-1                 | down has no argument 'node-1', because it applies to the whole network
        reset wallet                | reset has no argument 'wallet'
        reset                       | Nothing was deleted
        node                        | node has no command ''. There are: verify, export, import
        node fly node-1             | node has no command 'fly'
        node verify                 | Usage: ./rensa node verify NAME [--signatures]
        node verify node-1 --fast   | Usage: ./rensa node verify NAME [--signatures]
        node export node-1          | Usage: ./rensa node export NAME FILE
        node verify node-7          | There is no process 'node-7'
        node verify wallet          | wallet is not a node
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

        var outcome = RensaScript.at(link).run("up", "--help");

        assertThat(outcome.output()).startsWith("Usage: ./rensa up [options]");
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
    void shouldFindNothingToStop() {
        var outcome = rensa.run("down");

        assertThat(outcome.output()).isEqualTo("Nothing is running.\n");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void shouldNotTouchAProcessThatHasInheritedANumber() throws Exception {
        Process stranger = new ProcessBuilder("sleep", "60").start();
        Files.createDirectories(home.resolve("run"));
        Files.writeString(home.resolve("run/node-1.pid"), stranger.pid() + "\n");

        var outcome = rensa.run("down");

        assertThat(outcome.output()).isEqualTo("Nothing is running.\n");
        assertThat(stranger.isAlive()).isTrue();
        stranger.destroyForcibly();
    }

    @Test
    void shouldDeleteTheNetworkButNotTheJdk() throws Exception {
        for (String folder : new String[] {"node-1", "node-2", "wallet", "explorer", "log", "jdk"}) {
            Files.createDirectories(home.resolve(folder));
        }

        var outcome = rensa.runAnswering("yes\n", "reset");

        assertThat(outcome.exitCode()).isZero();
        assertThat(home).isDirectoryContaining(path -> path.endsWith("jdk"));
        try (var left = Files.list(home)) {
            assertThat(left).hasSize(1);
        }
    }
}
