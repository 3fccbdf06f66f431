package dev.rensa.network.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the tour promises: {@code ./rensa up --mine}, {@code ./rensa demo}, {@code ./rensa down}. */
@Tag("long")
class DemoIT {
    private static final int PORT_OFFSET = LocalPorts.freeOffset();

    @TempDir
    Path home;

    private RensaScript rensa;

    @BeforeEach
    void startTheNetwork() {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
        // These processes end before the optimising compiler pays off.
        var up = rensa.with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .run("up", "--mine", "--no-build", "--port-offset", "" + PORT_OFFSET);
        System.out.println(up.output());
        assertThat(up.exitCode()).isZero();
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
                .contains("This step does not hold: GET http://" + address(8082) + "/status is not answered");

        assertThat(rensa.run("down").exitCode()).isZero();
    }

    private static String address(int usualPort) {
        return "127.0.0.1:" + (usualPort + PORT_OFFSET);
    }

    /** What runs in a pod on {@code helm test}, while a network is up. */
    private static void helmTestSendsItsCoin() {
        var transfer = RensaScript.at(Path.of(System.getProperty("rensa.root"), "helm/rensa/files/transfer-test.sh"))
                .with("WALLET", address(8090))
                .with("NODES", String.join(" ", address(8081), address(8082), address(8083)))
                .run();

        System.out.println(transfer.output());
        assertThat(transfer.output())
                .contains("The faucet pays A", address(8083) + " has it in block", "Every node agrees that B was paid");
        assertThat(transfer.exitCode()).isZero();
    }
}
