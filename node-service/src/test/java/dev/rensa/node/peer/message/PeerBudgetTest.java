package dev.rensa.node.peer.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.PeerLimits;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.TestLimits;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Limits on the memory and time that peers can use. */
class PeerBudgetTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final int SILENCE_MILLIS = 45_000;
    private static final PeerLimits OFTEN_CHECKED =
            TestLimits.withTimes(PeerNode.LIMITS, TestLimits.NEVER, 30, SILENCE_MILLIS);

    private PeerNode node;

    @BeforeEach
    void startNode() {
        node = PeerNode.start(VERTX, 1);
    }

    private void restart(PeerLimits limits) {
        node.close();
        node = PeerNode.start(VERTX, 1, PeerNode.NETWORK, limits, Set.of());
    }

    private void restartWithStoppedClock(PeerLimits limits) {
        restart(limits);
        node.stopClock();
    }

    @AfterEach
    void closeNode() {
        node.close();
    }

    @AfterAll
    static void closeVertx() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    /**
     * Four long frames that never end fill the budget; the fifth waits unread, and is read when one of them is gone.
     */
    @Test
    void shouldHoldAllPeersTogetherToOneBudget() throws Exception {
        PeerLimits patient =
                TestLimits.withBudgets(PeerNode.LIMITS, 16, 1 << 20, (40L << 20) + 1_024, 64L << 20, 1_000_000);
        restartWithStoppedClock(patient);
        int long9 = 9 << 20;
        List<Wire> wires = new ArrayList<>();
        for (int key = 2; key < 6; key++) {
            wires.add(askedForBodies(key));
            wires.getLast().write(Wire.head(FrameType.BODIES, long9));
        }
        Patience.until("four shares", () -> node.transport.receivingBytes() == 4L * long9);
        Wire fifth = askedForBodies(6);
        byte[] bodies =
                MessageCodec.encode(new Message.Bodies(List.of(new EncodedBody(PeerNode.NETWORK, new byte[5 << 20]))));
        fifth.write(Wire.head(FrameType.BODIES, bodies.length));
        Patience.until("a pause", () -> node.transport.waitingForRoom() == 1);
        assertThat(node.transport.receivingBytes()).isEqualTo(4L * long9);

        wires.removeFirst().close();
        fifth.write(Arrays.copyOfRange(bodies, 1, bodies.length));

        assertThat(node.nextDisconnected().reason()).isEqualTo(RejectionReason.UNREACHABLE);
        assertThat(((Message.Bodies) node.nextMessage()).bodies()).hasSize(1);
        for (Wire wire : wires) {
            wire.close();
        }
        fifth.close();
        Patience.until("everything given back", () -> node.transport.receivingBytes() == 0);
    }

    @Test
    void shouldWaitForASlowMessageWhileNobodyNeedsItsMemory() throws Exception {
        restartWithStoppedClock(OFTEN_CHECKED);
        byte[] bodies =
                MessageCodec.encode(new Message.Bodies(List.of(new EncodedBody(PeerNode.NETWORK, new byte[1 << 20]))));
        try (Wire wire = askedForBodies(2)) {
            wire.write(Wire.head(FrameType.BODIES, bodies.length));
            Patience.until("its share", () -> node.transport.receivingBytes() == bodies.length);

            node.pass(SILENCE_MILLIS / 2);
            assertThat(node.transport.links())
                    .singleElement()
                    .matches(link -> link.millisSinceDelivery() == SILENCE_MILLIS / 2);
            wire.write(Arrays.copyOfRange(bodies, 1, bodies.length));

            assertThat(node.nextMessage()).isInstanceOf(Message.Bodies.class);
        }
    }

    @Test
    void shouldRateLimitRequestsWithoutAPenalty() throws Exception {
        int requests = 200;
        restart(TestLimits.withBudgets(PeerNode.LIMITS, 16, 1 << 20, 64L << 20, 64L << 20, 2_000));
        try (Wire wire = new Wire(node)) {
            wire.shakeHands(2);
            node.nextConnected();
            long start = System.nanoTime();

            for (int i = 0; i < requests; i++) {
                wire.send(MessageCodec.encode(new Message.GetHeaders(List.of())));
            }

            for (int i = 0; i < requests; i++) {
                assertThat(node.nextMessage()).isEqualTo(new Message.GetHeaders(List.of()));
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            int units = requests * FrameType.GET_HEADERS.cost().of(0);
            assertThat(seconds).isGreaterThan(units / 2_000.0 - 1 - 0.1);
            assertThat(node.transport.peers().getFirst().score()).isZero();
        }
    }

    /** Three stalled responses hold all memory. Other peers wait for it only for seconds. */
    @Test
    void shouldSoonDropAPeerThatHoldsContendedMemory() throws Exception {
        restartWithStoppedClock(TestLimits.withBudgets(OFTEN_CHECKED, 16, 1 << 20, 41L << 20, 64L << 20, 1_000_000));
        int trickling = 12 << 20;
        List<Wire> wires = new ArrayList<>();
        for (int key = 2; key < 5; key++) {
            wires.add(askedForBodies(key));
            wires.getLast().write(Wire.head(FrameType.BODIES, trickling));
        }
        int usual = 300 << 10;
        wires.addFirst(askedForBodies(6));
        wires.getFirst().write(Wire.head(FrameType.BODIES, usual));
        Patience.until("four shares", () -> node.transport.receivingBytes() == 3L * trickling + usual);

        try (Wire honest = askedForBodies(5)) {
            byte[] bodies = MessageCodec.encode(
                    new Message.Bodies(List.of(new EncodedBody(PeerNode.NETWORK, new byte[6 << 20]))));
            honest.write(Wire.head(FrameType.BODIES, bodies.length));
            Patience.until("a pause", () -> node.transport.waitingForRoom() == 1);

            node.pass(3_000);

            assertThat(node.nextDisconnected().detail()).contains("too slowly");
            honest.write(Arrays.copyOfRange(bodies, 1, bodies.length));
            PeerNode.Event told = node.next();
            while (told instanceof PeerNode.Event.Disconnected(PeerLink _, var why)) {
                assertThat(why.detail()).contains("too slowly");
                told = node.next();
            }
            assertThat(told).isInstanceOf(PeerNode.Event.Received.class);
            assertThat(node.transport.links())
                    .as("a response of the usual length needs no speed")
                    .anyMatch(link -> link.key().equals(PeerNode.identity(6).nodeKey()));
        }
        for (Wire wire : wires) {
            wire.close();
        }
    }

    @Test
    void shouldKeepASlowPeerWhileSlowerOnesHoldTheMemory() throws Exception {
        restartWithStoppedClock(TestLimits.withBudgets(OFTEN_CHECKED, 16, 1 << 20, 41L << 20, 64L << 20, 1_000_000));
        byte[] bodies =
                MessageCodec.encode(new Message.Bodies(List.of(new EncodedBody(PeerNode.NETWORK, new byte[4 << 20]))));
        int arrived = 300;
        int trickling = 12 << 20;
        List<Wire> wires = new ArrayList<>();
        try (Wire honest = askedForBodies(2)) {
            honest.write(Wire.head(FrameType.BODIES, bodies.length));
            Patience.until("its share", () -> node.transport.receivingBytes() == bodies.length);
            PeerLink link = node.transport.links().getFirst();
            for (int key = 3; key < 6; key++) {
                wires.add(askedForBodies(key));
                wires.getLast().write(Wire.head(FrameType.BODIES, trickling));
            }
            Patience.until("all shares", () -> node.transport.receivingBytes() == bodies.length + 3L * trickling);
            node.pass(100);
            // An earlier burst gives them the higher average speed.
            for (Wire wire : wires) {
                wire.write(new byte[3 * arrived]);
            }
            Patience.until(
                    "the bursts",
                    () -> node.transport.links().stream()
                            .allMatch(other -> other.equals(link) || other.millisSinceDelivery() == 0));
            node.pass(100);
            for (int key = 6; key < 9; key++) {
                wires.add(askedForBodies(key));
                wires.getLast().write(Wire.head(FrameType.BODIES, trickling));
            }
            Patience.until("three pauses", () -> node.transport.waitingForRoom() == 3);
            honest.write(Arrays.copyOfRange(bodies, 1, arrived));
            Patience.until("a first part", () -> link.millisSinceDelivery() == 0);

            node.pass(3_000);

            Patience.until("room", () -> node.transport.waitingForRoom() == 0);
            assertThat(node.transport.links()).contains(link);
            honest.write(Arrays.copyOfRange(bodies, arrived, bodies.length));
            PeerNode.Event told = node.next();
            while (told instanceof PeerNode.Event.Disconnected(PeerLink dropped, var _)) {
                assertThat(dropped).isNotSameAs(link);
                told = node.next();
            }
            assertThat(told).isInstanceOf(PeerNode.Event.Received.class);
        } finally {
            for (Wire wire : wires) {
                wire.close();
            }
        }
    }

    @Test
    void shouldKeepUnsolicitedMessagesShort() {
        for (FrameType type : FrameType.values()) {
            if (!type.isAnswer()) {
                assertThat(type.maximumBytes(PeerNode.MAX_BLOCK_BYTES))
                        .as("%s", type)
                        .isLessThan(2 << 20);
            }
        }
    }

    @Test
    void shouldLimitUnsolicitedMessagesToAPartOfTheMemory() throws Exception {
        restartWithStoppedClock(TestLimits.withBudgets(OFTEN_CHECKED, 16, 1 << 20, 41L << 20, 64L << 20, 1_000_000));
        List<Wire> wires = new ArrayList<>();
        int length = FrameType.COMPACT_BLOCK.maximumBytes(PeerNode.MAX_BLOCK_BYTES);
        int places = PeerNode.LIMITS.maxInbound();
        for (int key = 2; key < 2 + places; key++) {
            wires.add(new Wire(node));
            wires.getLast().shakeHands(key);
            node.nextConnected();
            wires.getLast().write(Wire.head(FrameType.COMPACT_BLOCK, length));
        }

        Patience.until("all shares", () -> node.transport.receivingBytes() == (long) places * length);
        assertThat(node.transport.receivingBytes()).isLessThan((41L << 20) / 2);
        for (Wire wire : wires) {
            wire.close();
        }
    }

    /** At one unit of work per second, these requests wait for minutes. */
    @Test
    void shouldLetWaitingRequestsOfOnePeerHoldLittleMemory() throws Exception {
        restart(TestLimits.withBudgets(PeerNode.LIMITS, 256, 16 << 20, 64L << 20, 64L << 20, 1));
        byte[] request = MessageCodec.encode(
                new Message.GetBodies(Collections.nCopies(MessageLimits.MAX_BODIES, PeerNode.NETWORK)));
        try (Wire wire = new Wire(node)) {
            wire.shakeHands(2);

            for (int i = 0; i < 17; i++) {
                wire.send(request);
            }

            Patience.until("a pause", () -> node.transport.waitingForRoom() == 1);
            assertThat(node.transport.receivingBytes()).isLessThanOrEqualTo(256 << 10);
        }
    }

    /** It takes longer than a peer may be silent, and is seen to take something all the time. */
    @Test
    void shouldBePatientWithAPeerThatTakesALongMessageSlowly() throws Exception {
        restartWithStoppedClock(OFTEN_CHECKED);
        int length = 24 << 20;
        try (Wire wire = Wire.withSmallBuffer(node)) {
            wire.shakeHands(2);
            PeerLink link = node.nextConnected();
            Message message = new Message.Bodies(List.of(new EncodedBody(PeerNode.NETWORK, new byte[length])));
            assertThat(link.send(message)).isTrue();

            for (int step = 0; step < 3; step++) {
                long queued = node.transport.sendingBytes();
                while (node.transport.sendingBytes() >= queued) {
                    wire.take(64 << 10);
                }
                wire.send(MessageCodec.encode(new Message.WantRelay(true)));
                node.nextMessage();
                node.pass(SILENCE_MILLIS / 2);
            }

            assertThat(node.transport.sendingBytes()).isPositive();
            assertThat(node.transport.links()).containsExactly(link);
        }
    }

    private Wire askedForBodies(int key) throws Exception {
        Wire wire = new Wire(node);
        wire.shakeHands(key);
        node.nextConnected().send(new Message.GetBodies(List.of()));
        return wire;
    }
}
