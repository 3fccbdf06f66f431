package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.rest.NodeClient;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two development networks on one machine. They begin with the same block, and look for nodes on the same ports. */
@Tag("long")
class TwoNetworksIT {
    /** The second network's ports lie among those on which the first one looks for its own later nodes. */
    private static final int FIRST_OFFSET = LocalPorts.freeOffset();

    private static final int SECOND_OFFSET = FIRST_OFFSET + 3;
    private static final Duration DISCOVERY = Duration.ofSeconds(60);

    @TempDir
    Path homes;

    @AfterEach
    void leaveNothingBehind() {
        network("first").run("reset", "--yes");
        network("second").run("reset", "--yes");
    }

    @Test
    void shouldNeverConnect() {
        // In this order, the first network meets the other one in its first search.
        up("second", 1, SECOND_OFFSET);
        up("first", 1, FIRST_OFFSET);
        NodeClient first = node(1, FIRST_OFFSET);
        NodeClient second = node(1, SECOND_OFFSET);

        awaitRefusal(first, 7401 + SECOND_OFFSET);
        assertThat(first.peers().peers()).isEmpty();
        assertThat(second.peers().peers()).isEmpty();

        up("first", 2, FIRST_OFFSET);
        NodeClient added = node(2, FIRST_OFFSET);

        awaitRefusal(added, 7401 + SECOND_OFFSET);
        Await.until(
                "the added node finds its own network",
                DISCOVERY,
                () -> added.peers().toString(),
                () -> added.peers().peers().stream()
                        .anyMatch(peer -> peer.name().equals("node-1")));
        assertThat(added.peers().peers()).hasSize(1);
        assertThat(second.peers().peers()).isEmpty();
    }

    private static void awaitRefusal(NodeClient node, int port) {
        Await.until(
                "the other network is met and refused",
                DISCOVERY,
                () -> node.peers().toString(),
                () -> node.peers().candidates().stream()
                        .anyMatch(candidate -> candidate.address().equals("127.0.0.1:" + port)
                                && "wrong-genesis".equals(candidate.code())));
    }

    private void up(String home, int nodes, int offset) {
        var up = network(home).run("up", "--mine", "--no-build", "--nodes", "" + nodes, "--port-offset", "" + offset);
        assertThat(up.exitCode()).as(up.output()).isZero();
    }

    private RensaScript network(String home) {
        return RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                // These processes end before the optimising compiler pays off.
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .with("RENSA_HOME", homes.resolve(home));
    }

    private static NodeClient node(int number, int offset) {
        return new NodeClient("node-" + number, URI.create("http://127.0.0.1:" + (8080 + number + offset)));
    }
}
