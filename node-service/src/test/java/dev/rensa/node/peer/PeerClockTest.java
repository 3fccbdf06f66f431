package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.node.peer.message.Wire;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pings carry the time, and those of older nodes a counter. */
class PeerClockTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final PeerLimits OFTEN = TestLimits.withTimes(PeerNode.LIMITS, TestLimits.NEVER, 50, 45_000);

    private final List<PeerNode> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(PeerNode::close);
    }

    @AfterAll
    static void closeVertx() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldTellEachSideHowFarTheOthersClockIsOff() throws Exception {
        PeerNode right = node(1);
        PeerNode late = node(2);
        late.skewMillis = -120_000;

        right.dial(late);

        PeerLink toLate = right.nextConnected();
        PeerLink toRight = late.nextConnected();
        Patience.until("both clocks", () -> isAbout(toLate, -120_000) && isAbout(toRight, 120_000));
        late.skewMillis = 0;
        Patience.until("the corrected clock", () -> isAbout(toLate, 0) && isAbout(toRight, 0));
    }

    @Test
    void shouldUnderstandNodesWhosePingsCount() throws Exception {
        PeerNode node = node(1);
        try (Wire older = new Wire(node)) {
            older.shakeHands(2);
            PeerLink link = node.nextConnected();

            older.send(MessageCodec.encode(new Message.Ping(1)));
            Message answer = MessageCodec.decode(older.payload());
            while (answer instanceof Message.Ping(long token)) {
                older.send(MessageCodec.encode(new Message.Pong(token)));
                answer = MessageCodec.decode(older.payload());
            }

            assertThat(answer).isEqualTo(new Message.Pong(1));
            Patience.until(
                    "a round trip",
                    () -> node.transport.peers().getFirst().latencyMillis().isPresent());
            assertThat(link.clockAheadMillis()).isEmpty();
        }
    }

    @Test
    void shouldNotTakeADelayedPingForALateClock() {
        PeerClock clock = new PeerClock();
        clock.heard(PeerClock.token(1_000_000), 1_000_010);

        clock.heard(PeerClock.token(1_015_000), 1_045_000);

        assertThat(clock.aheadMillis()).hasValue(-10);
    }

    private static boolean isAbout(PeerLink link, long aheadMillis) {
        return link.clockAheadMillis().isPresent()
                && Math.abs(link.clockAheadMillis().getAsLong() - aheadMillis) < 2_000;
    }

    private PeerNode node(int key) {
        PeerNode node = PeerNode.start(VERTX, key, PeerNode.NETWORK, OFTEN, Set.of());
        nodes.add(node);
        return node;
    }
}
