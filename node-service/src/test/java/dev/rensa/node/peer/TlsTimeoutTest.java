package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS that is too slow for one of the two sides, as at the start of a busy machine. */
class TlsTimeoutTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final PeerLimits HASTY = TestLimits.withTimes(PeerNode.LIMITS, 500, 15_000, 45_000);
    private static final PeerLimits PATIENT = TestLimits.withTimes(PeerNode.LIMITS, 15_000, 15_000, 45_000);

    @TempDir
    static Path directory;

    private static PeerTls tls;

    private final List<PeerNode> nodes = new ArrayList<>();

    @BeforeAll
    static void makeCertificate() throws Exception {
        TestCertificates.Pair pair = TestCertificates.make(directory, "node");
        tls = pair.trusting(true, pair);
    }

    @AfterEach
    void closeNodes() {
        nodes.forEach(PeerNode::close);
    }

    @AfterAll
    static void closeVertx() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldSayThatThePeerTookTooLong() {
        PeerNode dialer = node(1, HASTY);
        NetServer silent = between((_, _) -> {}, node(2, PATIENT));

        Rejection refusal = dial(dialer, silent);

        assertThat(refusal.reason()).isEqualTo(RejectionReason.TIMED_OUT);
        assertThat(refusal.detail()).contains("TLS handshake", "500ms");
    }

    /** The listener hears nothing, and ends the connection while the dialer still waits for its answer. */
    @Test
    void shouldSayThatThePeerEndedTheHandshake() {
        PeerNode dialer = node(1, PATIENT);
        NetServer deaf = between(
                (towardsDialer, towardsListener) -> {
                    towardsListener.handler(towardsDialer::write);
                    towardsListener.closeHandler(_ -> towardsDialer.close());
                },
                node(2, HASTY));

        Rejection refusal = dial(dialer, deaf);

        assertThat(refusal.reason()).isEqualTo(RejectionReason.TIMED_OUT);
        assertThat(refusal.detail()).contains("TLS handshake");
    }

    private static Rejection dial(PeerNode dialer, NetServer to) {
        DialOutcome outcome = dialer.transport
                .dial(new PeerAddress("127.0.0.1", to.actualPort()))
                .toCompletableFuture()
                .join();
        to.close();
        return ((DialOutcome.Refused) outcome).rejection();
    }

    private static NetServer between(BiConsumer<NetSocket, NetSocket> what, PeerNode listener) {
        return VERTX.createNetServer(new NetServerOptions().setHost("127.0.0.1").setPort(0))
                .connectHandler(towardsDialer -> VERTX.createNetClient()
                        .connect(listener.address().port(), listener.address().host())
                        .onSuccess(towardsListener -> what.accept(towardsDialer, towardsListener)))
                .listen()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    private PeerNode node(int key, PeerLimits limits) {
        PeerNode node = PeerNode.start(VERTX, key, PeerNode.NETWORK, limits, Set.of(), Optional.of(tls));
        nodes.add(node);
        return node;
    }
}
