package dev.rensa.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A name server that takes requests and never answers, as when the machine with the cluster's DNS has lost its power.
 */
@Tag("slow")
class SilentDnsTest {

    private static final PeerAddress BY_NAME = new PeerAddress("node.rensa.test", 7_400);

    /** One event loop, so that whatever blocks it blocks everything. */
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    private DatagramSocket server;
    private NameResolver resolver;
    private PeerNode node;

    @BeforeEach
    void startNode() throws Exception {
        server = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        PeerAddress address = new PeerAddress("127.0.0.1", server.getLocalPort());
        // Each domain adds a timeout, so a look-up lasts longer than any wait of a test.
        List<String> domains = IntStream.range(0, Patience.SECONDS)
                .mapToObj(i -> "d" + i + ".test")
                .toList();
        resolver = new SystemNameResolver(new HostLookups(), Optional.of(address), new SearchDomains(domains, 5));
        node = PeerNode.startAsking(vertx, 1, resolver);
    }

    @AfterEach
    void close() {
        node.close();
        server.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldGiveUpADialInTimeAndContinueMeanwhile() throws Exception {
        CompletableFuture<DialOutcome> dial = node.transport().dial(BY_NAME).toCompletableFuture();
        assertThatTheLoopRunsDuring(dial);

        PeerNode other = PeerNode.start(vertx, 2);
        try {
            assertThat(node.transport()
                            .dial(other.address())
                            .toCompletableFuture()
                            .get(Patience.SECONDS, TimeUnit.SECONDS))
                    .isEqualTo(new DialOutcome.Connected(other.key()));
        } finally {
            other.close();
        }

        DialOutcome outcome = dial.get(Patience.SECONDS, TimeUnit.SECONDS);
        assertThat(outcome).isInstanceOfSatisfying(DialOutcome.Refused.class, refused -> {
            assertThat(refused.rejection().reason()).isEqualTo(RejectionReason.TIMED_OUT);
            assertThat(refused.rejection().detail()).contains("node.rensa.test", "name servers");
        });
    }

    @Test
    void shouldProbeAHostByNameWithoutHoldingUpTheEventLoop() throws Exception {
        ProbePlan plan = new ProbePlan(List.of("node.rensa.test"), List.of(7_400, 7_401));
        try (ProbeSource probe = new ProbeSource(vertx, resolver, plan, _ -> false)) {
            CompletableFuture<List<PeerAddress>> found = probe.find(_ -> false).toCompletableFuture();

            assertThatTheLoopRunsDuring(found);

            assertThat(found.get(Patience.SECONDS, TimeUnit.SECONDS)).isEmpty();
        }
    }

    private void assertThatTheLoopRunsDuring(CompletableFuture<?> work) {
        CompletableFuture<Boolean> hadEnded = new CompletableFuture<>();
        vertx.runOnContext(_ -> hadEnded.complete(work.isDone()));
        assertThat(hadEnded).succeedsWithin(Patience.BOUND).isEqualTo(false);
    }
}
