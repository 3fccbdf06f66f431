package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.rest.NodeClient;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.protocol.api.BlockView;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./rensa restore} with a validator and a follower, when the backup is damaged or the command is killed. */
@Tag("long")
class KilledRestoreIT {

    private final int offset = LocalPorts.freeOffset();

    @TempDir
    Path home;

    @TempDir
    Path work;

    private RensaScript rensa;

    @AfterEach
    void leaveNothingBehind() {
        rensa.run("reset", "--yes");
    }

    @Test
    void shouldKeepTheLedgerWhereverItIsKilledAndSucceedWhenItIsRepeated() throws Exception {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .with("RENSA_HOME", home);
        String backup = work.resolve("backup").toString();
        assertThat(done("up", "--no-build", "--quorum=1", "--nodes=2", "--port-offset=" + offset))
                .contains("1 voting and 1 following");
        done("wallet", "create", "before", "--coins", "5");
        done("backup", backup);
        done("wallet", "create", "after", "--coins", "7");
        String tip = node(1).status().tip();
        refuseADamagedBackupWhileTheNetworkRuns();
        done("down");
        // A node that starts alone would wait for the peer that it remembers.
        shell("rm -f \"$1\"/node-*/peers");
        shell("cp -R \"$1\" home-before && cp -R backup backup-before");

        int step = 1;
        for (; KilledCommand.runUntil(step, rensa, "restore", backup, "--yes"); step++) {
            // The operator either repeats the command, or starts the nodes.
            String repeated = done("restore", backup, "--yes");
            assertThat(repeated).as("repeated after step " + step).contains("The chain is restored.");
            assertThat(home.resolve("node-2/chain")).doesNotExist();
            requireBlock(tip, step);

            goBack();
            KilledCommand.runUntil(step, rensa, "restore", backup, "--yes");
            requireBlock(tip, step);
            assertThat(Files.exists(home.resolve("network/trusted-block")))
                    .as("all nodes are restored after step %d, or none", step)
                    .isEqualTo(!Files.exists(home.resolve("node-2/chain")));
            goBack();
        }

        assertThat(step - 1).as("the steps at which it was killed").isEqualTo(12);
        done("start", "node-1");
        // With a running network, the stop lies between these two steps.
        KilledCommand.runUntil(3, rensa, "restore", backup, "--yes");
        assertThat(done("status")).containsPattern("node-1 .* is healthy");
        KilledCommand.runUntil(4, rensa, "restore", backup, "--yes");
        assertThat(done("status")).doesNotContain("is healthy");
        assertThat(done("restore", backup, "--yes"))
                .contains("wallet     is healthy")
                .doesNotContain("./rensa demo");
        done("pay", "6", "--from", "after", "--to", "before");
        Await.until(
                "the follower has the ledger",
                Duration.ofMinutes(2),
                () -> done("status"),
                () -> node(2).block(tip).isPresent());
    }

    private void refuseADamagedBackupWhileTheNetworkRuns() {
        shell("cp -R backup damaged && for file in damaged/*.rensa; do echo damaged >\"$file\"; done");

        var outcome = rensa.run("restore", work.resolve("damaged").toString(), "--yes");

        assertThat(outcome.output()).contains("Nothing was restored");
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(done("status")).doesNotContain("is down");
    }

    private void goBack() {
        shell("rm -r \"$1\" backup && cp -R home-before \"$1\" && cp -R backup-before backup");
    }

    private void requireBlock(String hash, int step) {
        done("start", "node-1");
        assertThat(node(1).block(hash).map(BlockView::canonical))
                .as("the last payment after step " + step)
                .contains(true);
        done("kill", "node-1");
    }

    private NodeClient node(int number) {
        return new NodeClient("node-" + number, URI.create("http://127.0.0.1:" + (8080 + number + offset)));
    }

    /** Runs a line in the working folder. Its first argument is the network's folder. */
    private void shell(String line) {
        var outcome =
                RensaScript.at(Path.of("/bin/sh")).run("-c", "cd \"$0\" && " + line, work.toString(), home.toString());
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    private String done(String... arguments) {
        var outcome = rensa.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
