package dev.rensa.network.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the README promises: {@code ./rensa up}, {@code ./rensa demo}, {@code ./rensa down}, here from the archive. */
class DemoIT {
    /** Beside the ports of a network that may run at the same time, and of the other tests. */
    private static final String PORT_OFFSET = "21000";

    @TempDir
    Path home;

    @TempDir
    Path download;

    private RensaScript rensa;

    @BeforeEach
    void startTheNetwork() throws IOException {
        // The archive has no native programs.
        boolean isNative = "native".equals(System.getenv("RENSA_PACKAGING"));
        Path root = isNative ? Path.of(System.getProperty("rensa.root")) : unpackTheArchive();
        rensa = RensaScript.at(root.resolve("rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
        var up = isNative
                ? rensa.run("up", "--no-build", "--port-offset", PORT_OFFSET)
                : rensa.run("up", "--port-offset", PORT_OFFSET);
        System.out.println(up.output());
        assertThat(up.exitCode()).isZero();
    }

    private Path unpackTheArchive() throws IOException {
        Path folder = Files.createDirectory(download.resolve("with spaces"));
        String lines = """
                "$1/rensa" archive --no-build "$2" && tar -xzf "$2"/rensa-*.tar.gz -C "$2" --strip-components 1
                """;
        var unpacked = RensaScript.at(Path.of("/bin/sh"))
                .with("RENSA_HOME", home)
                .run("-c", lines, "sh", System.getProperty("rensa.root"), folder.toString());
        assertThat(unpacked.succeeded()).as(unpacked.output()).isTrue();
        return folder;
    }

    @AfterEach
    void leaveNothingBehind() {
        rensa.run("reset", "--yes");
    }

    @Test
    void shouldPlayTheStoryTwiceAndEndWithWhatItSawWhenANodeIsGone() {
        var first = rensa.run("demo");
        System.out.println(first.output());
        assertThat(first.exitCode()).isZero();
        assertThat(first.output())
                .contains(
                        "node-1 says: B has 1 coin",
                        "node-2 says: B has 1 coin",
                        "node-3 says: B has 1 coin",
                        "Every step held");

        var second = rensa.run("demo");
        assertThat(second.output()).as("the same wallets again").contains("B has 1.5 coins", "Every step held");
        assertThat(second.exitCode()).isZero();

        var status = rensa.run("status");
        assertThat(status.output()).contains("node-1", "is healthy", "height ");

        helmTestSendsItsCoin();

        rensa.run("kill", "node-2");
        var stopped = rensa.run("demo");
        assertThat(stopped.exitCode()).isEqualTo(1);
        assertThat(stopped.output())
                .contains("This step does not hold: GET http://127.0.0.1:29082/status is not answered");

        assertThat(rensa.run("down").exitCode()).isZero();
    }

    /** What runs in a pod on {@code helm test}, while a network is up. */
    private static void helmTestSendsItsCoin() {
        var transfer = RensaScript.at(Path.of(System.getProperty("rensa.root"), "helm/rensa/files/transfer-test.sh"))
                .with("WALLET", "127.0.0.1:29090")
                .with("NODES", "127.0.0.1:29081 127.0.0.1:29082 127.0.0.1:29083")
                .run();

        System.out.println(transfer.output());
        assertThat(transfer.output())
                .contains("The faucet pays A", "127.0.0.1:29083 has it in block", "Every node agrees that B was paid");
        assertThat(transfer.exitCode()).isZero();
    }
}
