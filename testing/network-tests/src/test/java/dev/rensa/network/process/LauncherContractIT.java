package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags, files, exit statuses and lines of the launcher that scripts rely on. */
class LauncherContractIT {

    @TempDir
    Path home;

    @TempDir
    Path work;

    private RensaScript rensa;

    @BeforeEach
    void withADataFolderOfItsOwn() throws IOException {
        home = home.toRealPath();
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        up --nodes 0 --help                    | 0 | --port-offset
        help restore                           | 0 | --all
        genesis --help                         | 0 | --validators
        down                                   | 0 | Nothing is running.
        --yes down --yes                       | 0 | Nothing is running.
        verify . --colour                      | 2 | rensa verify
        fly                                    | 2 | There is no command 'fly'
        up --no-build --nodes=10               | 2 | --nodes takes 1 to 9, not 10
        up --no-build --nodes three            | 2 | 'three'
        up --no-build --wallet-port 8082       | 2 | Port 8082 would be used twice, the second time by wallet
        up --no-build --colour blue            | 2 | no option '--colour'
        up --no-build --mine --rules 2         | 2 | --rules is for new validators
        demo                                   | 1 | No network is running
        status                                 | 1 | No network was started yet
        logs                                   | 1 | There are no logs yet
        kill wallet                            | 1 | wallet is not running
        kill                                   | 2 | is missing. There are: node-1 node-2 node-3 wallet explorer
        start node-7                           | 2 | There is no process 'node-7'
        down node-1                            | 2 | 'node-1'
        reset                                  | 1 | Nothing was deleted
        node                                   | 2 | verify
        node export node-1                     | 2 | FILE
        node verify wallet                     | 2 | wallet is not a node
        backup                                 | 2 | FOLDER
        restore nowhere                        | 2 | holds no quorum network
        verify nowhere                         | 1 | nowhere
        genesis --colour blue                  | 2 | --name
        """)
    void shouldKeepItsAnswersWithoutANetwork(String arguments, int status, String text) {
        var outcome = rensa.run(arguments.split(" "));

        assertThat(outcome.output()).contains(text);
        assertThat(outcome.exitCode()).isEqualTo(status);
    }

    @Test
    void shouldKeepItsFilesAndLinesThroughTheLifeOfANetwork() throws IOException {
        int offset = LocalPorts.freeOffset();
        Path jdk = Files.createDirectory(home.resolve("jdk"));
        // These processes end before the optimising compiler pays off.
        rensa = rensa.with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        try {
            start(offset);
            done("wallet create hanako --coins 5");
            assertThat(done("backup " + work.resolve("backup"))).contains("Added ");
            assertThat(done("verify " + work.resolve("backup"))).contains("The backup is valid.");
            killAndStop(offset);

            String restored = done("--yes restore " + work.resolve("backup") + " --all");
            String trusted = Files.readString(home.resolve("network/trusted-block"));
            assertThat(trusted).matches("\\d+:[0-9a-f]{64}:\\d+\n");
            assertThat(restored).containsOnlyOnce("\nrensa.trusted-block=" + trusted);
            assertThat(home.resolve("node-1")).isDirectoryContaining("regex:.*/chain\\.before-\\d{8}-\\d{6}");
        } finally {
            rensa.runAnswering("yes\n", "reset");
        }
        assertThat(home.toFile().listFiles(file -> !file.isHidden())).containsExactly(jdk.toFile());
    }

    private void start(int offset) throws IOException {
        String node = "http://127.0.0.1:" + (8081 + offset);

        assertThat(done("up --no-build --nodes 3 --quorum 1 --nodes=1 --lab --no-lab --port-offset " + offset))
                .containsPattern("(?m)^  node-1     is healthy after \\d+ s$")
                .contains("\n  node-1     " + node + "\n  wallet     http://127.0.0.1:" + (8090 + offset) + "\n");
        assertThat(Files.readAllLines(home.resolve("network.properties")))
                .containsExactly(
                        "nodes=1",
                        "lab=0",
                        "node-port=" + (8081 + offset),
                        "peer-port=" + (7401 + offset),
                        "management-port=" + (9001 + offset),
                        "wallet-port=" + (8090 + offset),
                        "explorer-port=" + (8070 + offset));
        assertThat(home.resolve("network/genesis.json")).isNotEmptyFile();
        for (String secret : List.of("network/secrets.yaml", "node-1/node.key")) {
            assertThat(Files.getPosixFilePermissions(home.resolve(secret)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        assertThat(done("up --no-build")).startsWith("  node-1     is already running\n");
        String number = Files.readString(home.resolve("run/node-1.pid"));
        assertThat(done("status")).contains("  node-1     %-24s is healthy    process %s".formatted(node, number));
        assertThat(done("logs node-1 wallet")).contains("==> " + home.resolve("log/wallet.log") + " <==");
    }

    private void killAndStop(int offset) {
        assertThat(done("kill node-1")).isEqualTo("node-1 was killed. Start it again with ./rensa start node-1.\n");
        // The exit status changes when the wallet notices that its only node is gone.
        assertThat(rensa.run("status").output()).containsPattern("node-1 .* is down\n");
        assertThat(done("start node-1")).endsWith("node-1 is healthy: http://127.0.0.1:" + (8081 + offset) + "\n");
        assertThat(home.resolve("log/node-1.log.previous")).isNotEmptyFile();
        assertThat(done("down").lines())
                .containsExactly(
                        "  explorer is down",
                        "  node-1 is down",
                        "  wallet is down",
                        "The data is kept in " + home + ". ./rensa up continues with it.");
    }

    private String done(String arguments) {
        var outcome = rensa.run(arguments.split(" "));
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
