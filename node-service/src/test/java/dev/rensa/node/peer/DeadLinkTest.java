package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.link.LinkWatch;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.node.peer.message.Wire;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** P-30 on a socket, with a stopped clock. The node's first PING is the frame that waits for a reaction. */
class DeadLinkTest {

    private final Vertx vertx = Vertx.vertx();
    private final PeerNode node = PeerNode.start(
            vertx, 1, PeerNode.NETWORK, TestLimits.withTimes(PeerNode.LIMITS, TestLimits.NEVER, 30, 45_000), Set.of());

    @AfterEach
    void stop() {
        node.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldCloseALinkThatDoesNotReact() throws Exception {
        try (Wire wire = connect(PeerNode.AGENT)) {
            passSeconds(4);
            assertThat(node.transport.links()).hasSize(1);

            passSeconds(1);

            assertThat(wire.goodbye()).isEqualTo(RejectionReason.TIMED_OUT);
        }
    }

    @Test
    void shouldKeepTheLinkOfASilentVisitor() throws Exception {
        try (Wire _ = connect(PeerInfo.VISITOR_AGENT)) {
            passSeconds(30);

            assertThat(node.transport.links()).hasSize(1);
        }
    }

    @Test
    void shouldSendASignOfLifeForAPartOfAFrame() throws Exception {
        try (Wire wire = connect(PeerNode.AGENT)) {
            wire.write(Wire.head(FrameType.ANNOUNCE_TRANSACTIONS, 39_000));

            assertThat(MessageCodec.decode(wire.payload())).isEqualTo(LinkWatch.SIGN_OF_LIFE);
        }
    }

    private Wire connect(String agent) throws IOException {
        node.stopClock();
        Wire wire = new Wire(node);
        wire.shakeHands(wire.handshake(2, agent));
        assertThat(MessageCodec.decode(wire.payload())).isInstanceOf(Message.Ping.class);
        return wire;
    }

    private void passSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            node.pass(1_000);
        }
    }
}
