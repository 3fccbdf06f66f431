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

/**
 * Crash safety of {@code ./rensa restore}, with a validator (node-1) and a follower (node-2). The command is killed at
 * each of its steps. The ledger must keep a payment that is newer than the backup, and a retry must succeed.
 */
@Tag("long")
class KilledRestoreIT {

    private final int portOffset = LocalPorts.freeOffset();

    @TempDir
    Path home;

    @TempDir
    Path work;

    private RensaScript rensa;

    @AfterEach
    void deleteNetwork() {
        rensa.run("reset", "--yes");
    }

    @Test
    void shouldKeepTheLedgerAndAllowARetryAfterAKillAtEachStep() throws Exception {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .with("RENSA_HOME", home);
        String backup = work.resolve("backup").toString();
        assertThat(runSuccessfully("up", "--no-build", "--quorum=1", "--nodes=2", "--port-offset=" + portOffset))
                .contains("1 voting and 1 following");
        runSuccessfully("wallet", "create", "before", "--coins", "5");
        runSuccessfully("backup", backup);
        runSuccessfully("wallet", "create", "after", "--coins", "7");
        String tip = node(1).status().tip();
        assertDamagedBackupIsRefusedWithoutDowntime();
        runSuccessfully("down");
        // A node that starts alone would wait for the peer that it remembers.
        shell("rm -f \"$1\"/node-*/peers");
        shell("cp -R \"$1\" home-before && cp -R backup backup-before");

        int step = 1;
        for (; KilledCommand.runUntil(step, rensa, "restore", backup, "--yes"); step++) {
            // First case: after the kill, the operator repeats the restore.
            String repeated = runSuccessfully("restore", backup, "--yes");
            assertThat(repeated).as("repeated after step " + step).contains("The chain is restored.");
            assertThat(home.resolve("node-2/chain")).doesNotExist();
            assertValidatorHasBlock(tip, step);

            // Second case: after the same kill, the operator starts the validator.
            resetToStateBeforeRestore();
            KilledCommand.runUntil(step, rensa, "restore", backup, "--yes");
            assertValidatorHasBlock(tip, step);
            assertThat(Files.exists(home.resolve("network/trusted-block")))
                    .as("all nodes are restored after step %d, or none", step)
                    .isEqualTo(!Files.exists(home.resolve("node-2/chain")));
            resetToStateBeforeRestore();
        }

        assertThat(step - 1).as("the steps at which the restore was killed").isEqualTo(12);
        runSuccessfully("start", "node-1");
        // The restore stops a running network between steps 3 and 4.
        KilledCommand.runUntil(3, rensa, "restore", backup, "--yes");
        assertThat(rensa.run("status").output()).containsPattern("node-1 .* is healthy");
        KilledCommand.runUntil(4, rensa, "restore", backup, "--yes");
        assertThat(rensa.run("status").output()).doesNotContain("is healthy");
        assertThat(runSuccessfully("restore", backup, "--yes"))
                .contains("wallet     is healthy")
                .doesNotContain("./rensa demo");
        runSuccessfully("pay", "6", "--from", "after", "--to", "before");
        Await.until(
                "the follower has the ledger",
                Duration.ofMinutes(2),
                () -> rensa.run("status").output(),
                () -> node(2).block(tip).isPresent());
    }

    private void assertDamagedBackupIsRefusedWithoutDowntime() {
        shell("cp -R backup damaged && for file in damaged/*.rensa; do echo damaged >\"$file\"; done");

        var outcome = rensa.run("restore", work.resolve("damaged").toString(), "--yes");

        assertThat(outcome.output()).contains("Nothing was restored");
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(rensa.run("status").output()).doesNotContain("is down");
    }

    private void resetToStateBeforeRestore() {
        shell("rm -r \"$1\" backup && cp -R home-before \"$1\" && cp -R backup-before backup");
    }

    private void assertValidatorHasBlock(String hash, int step) {
        runSuccessfully("start", "node-1");
        assertThat(node(1).block(hash).map(BlockView::canonical))
                .as("the last payment after step " + step)
                .contains(true);
        runSuccessfully("kill", "node-1");
    }

    private NodeClient node(int number) {
        return new NodeClient("node-" + number, URI.create("http://127.0.0.1:" + (8080 + number + portOffset)));
    }

    /** Runs a shell command in the working folder. {@code $1} is the network's folder. */
    private void shell(String line) {
        var outcome =
                RensaScript.at(Path.of("/bin/sh")).run("-c", "cd \"$0\" && " + line, work.toString(), home.toString());
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    private String runSuccessfully(String... arguments) {
        var outcome = rensa.run(arguments);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
