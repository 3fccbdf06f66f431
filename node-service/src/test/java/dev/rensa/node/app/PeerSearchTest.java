package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.discovery.AddressBook;
import dev.rensa.node.discovery.JdkTimer;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** When a node searches for peers. The nodes listen on loopback. */
@ExtendWith(JdkTimer.class)
class PeerSearchTest {

    private final Vertx vertx = Vertx.vertx();
    private final HostLookups names = new HostLookups();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldDialAnAddressFromTheFirstPeerAtOnce() {
        try (PeerNode joiner = PeerNode.start(vertx, 1);
                PeerNode first = PeerNode.start(vertx, 2);
                PeerNode shared = PeerNode.start(vertx, 3);
                PeerSearch search = search(joiner, Map.of())) {
            // No search is scheduled, so only the shared address can cause one.
            search.active = true;
            joiner.transport().dial(first.address()).toCompletableFuture().join();
            Patience.until("the first peer", () -> isConnected(joiner, first));

            search.learned(joiner.transport().links().getFirst().info(), List.of(shared.address()));

            Patience.until("a link to the shared address", () -> isConnected(joiner, shared));
        }
    }

    @Test
    void shouldSearchWhenTheJobAsks() {
        try (PeerNode node = PeerNode.start(vertx, 1);
                PeerNode other = PeerNode.start(vertx, 2);
                PeerSearch search = search(
                        node, Map.of("rensa.discovery.static", other.address().toString()))) {
            search.active = true;

            search.searchNow().toCompletableFuture().join();

            Patience.until("a link to the configured address", () -> isConnected(node, other));
        }
    }

    @Test
    void shouldDialTheResultOfASlowSourceWithoutAnotherSearch() {
        // The search shares this look-up, so it gets its answer when the test gives one.
        CompletableFuture<List<PeerAddress>> answer = new CompletableFuture<>();
        var _ = names.ask("services _peer._tcp.rensa.test", answer::get);
        try (PeerNode node = PeerNode.start(vertx, 1);
                PeerNode first = PeerNode.start(vertx, 2);
                PeerNode late = PeerNode.start(vertx, 3);
                PeerSearch search = search(
                        node,
                        Map.of(
                                "rensa.discovery.static",
                                first.address().toString(),
                                "rensa.discovery.dns.names",
                                "_peer._tcp.rensa.test"))) {
            search.active = true;
            search.searchNow().toCompletableFuture().join();
            Patience.until("the search has stopped waiting", () -> isConnected(node, first));

            answer.complete(List.of(late.address()));

            Patience.until("a link to the late address", () -> isConnected(node, late));
        }
    }

    @Test
    void shouldDialALostPeerWithoutAnotherSearch() throws InterruptedException {
        try (PeerNode node = PeerNode.start(vertx, 1);
                PeerNode other = PeerNode.start(vertx, 2);
                PeerSearch search = search(
                        node, Map.of("rensa.discovery.static", other.address().toString()))) {
            search.active = true;
            search.searchNow().toCompletableFuture().join();
            PeerLink lost = node.nextConnected();

            lost.disconnect(new Rejection(RejectionReason.TIMED_OUT, "the test says so"));
            search.linkEnded(lost.info(), node.nextDisconnected());

            assertThat(node.nextConnected().key()).isEqualTo(other.key());
        }
    }

    private static boolean isConnected(PeerNode node, PeerNode other) {
        return node.transport().links().stream().map(PeerLink::key).anyMatch(other.key()::equals);
    }

    private PeerSearch search(PeerNode node, Map<String, String> settings) {
        NodeConfig config = new SmallRyeConfigBuilder()
                .withMapping(NodeConfig.class)
                .withSources(new PropertiesConfigSource(Map.of("rensa.discovery.interval", "1h"), "test", 100))
                .withSources(new PropertiesConfigSource(settings, "settings", 200))
                .addDiscoveredConverters()
                .build()
                .getConfigMapping(NodeConfig.class);
        InstantSource clock = InstantSource.system();
        return new PeerSearch(
                config,
                node.transport(),
                AddressBook.open(directory, clock),
                PeerNode.NETWORK,
                clock,
                new Random(1),
                vertx,
                names,
                List.of());
    }
}
