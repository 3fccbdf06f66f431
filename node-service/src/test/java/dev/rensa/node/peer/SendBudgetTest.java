package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.EncodedBody;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.node.peer.message.Wire;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The send queues of peers that do not read, on real connections. */
class SendBudgetTest {
    /** About 40 KB, the longest that peers take unasked. */
    private static final Message LONG = new Message.AnnounceTransactions(ShortIds.of(new long[5_000]));

    private static final Message SHORT = new Message.WantRelay(true);
    private static final long BUDGET = 48L << 20;

    private final Vertx vertx = Vertx.vertx();
    private final CountDownLatch released = new CountDownLatch(1);

    @AfterEach
    void close() {
        released.countDown();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldShareOneBudgetAndStillSendShortMessages() throws InterruptedException {
        PeerLimits limits = TestLimits.withBudgets(PeerNode.LIMITS, 16, 1 << 20, 64L << 20, BUDGET, 1_000_000);
        try (PeerNode sender = PeerNode.start(vertx, 1, PeerNode.NETWORK, limits, Set.of());
                PeerNode first = PeerNode.start(vertx, 2);
                PeerNode second = PeerNode.start(vertx, 3);
                PeerNode fast = PeerNode.start(vertx, 4)) {
            List<PeerLink> sluggish =
                    List.of(linkThatTakesNothing(sender, first), linkThatTakesNothing(sender, second));
            PeerLink toFast = link(sender, fast);

            List<Long> most = new ArrayList<>();
            // TLS may still be filling the sockets' buffers when the budget is first full, which makes room again.
            int passed = 0;
            while (true) {
                while (sluggish.stream().filter(link -> link.send(LONG)).count() > 0) {
                    most.add(sender.transport.sendingBytes());
                }
                if (!toFast.send(LONG)) {
                    break;
                }
                assertThat(fast.nextMessage()).isEqualTo(LONG);
                assertThat(++passed).as("long messages beyond the budget").isLessThan(1_000);
            }
            assertThat(Collections.max(most)).isBetween(BUDGET - (1 << 20), BUDGET + (1 << 20));
            assertThat(toFast.send(SHORT)).isTrue();
            assertThat(fast.nextMessage()).isEqualTo(SHORT);

            released.countDown();
            Patience.until("all is taken", () -> sender.transport.sendingBytes() == 0);
            assertThat(toFast.send(LONG)).isTrue();
            assertThat(fast.nextMessage()).isEqualTo(LONG);
        }
    }

    /** A peer that requests much and reads nothing does not block announcements to others. */
    @Test
    void shouldKeepRoomForNewsWhereAnswersAreNotTaken() throws InterruptedException {
        PeerLimits limits = TestLimits.withBudgets(PeerNode.LIMITS, 16, 1 << 20, 64L << 20, BUDGET, 1_000_000);
        Message answer = new Message.Bodies(List.of(new EncodedBody(PeerNode.NETWORK, new byte[1 << 20])));
        int requests = 30;
        long roomForAnswers = BUDGET - BUDGET / 4;
        try (PeerNode sender = PeerNode.start(vertx, 1, PeerNode.NETWORK, limits, Set.of());
                PeerNode first = PeerNode.start(vertx, 2);
                PeerNode second = PeerNode.start(vertx, 3);
                PeerNode fast = PeerNode.start(vertx, 4)) {
            List<PeerLink> sluggish =
                    List.of(linkThatTakesNothing(sender, first), linkThatTakesNothing(sender, second));
            PeerLink toFast = link(sender, fast);

            for (int i = 0; i < requests; i++) {
                for (PeerNode asking : List.of(first, second)) {
                    asking.transport.links().getFirst().send(new Message.GetBodies(List.of()));
                }
                sluggish.forEach(link -> link.send(answer));
            }

            assertThat(sender.transport.sendingBytes())
                    .isBetween(roomForAnswers - (4 << 20), roomForAnswers + (2 << 20));
            assertThat(toFast.send(LONG)).isTrue();
            assertThat(fast.nextMessage()).isEqualTo(LONG);
        }
    }

    /** These peers read so little that no other peer would get a response for minutes. */
    @Test
    void shouldSoonDropSlowReadersWhileOthersWait() throws Exception {
        int silenceMillis = 3_600_000;
        PeerLimits limits = TestLimits.withBudgets(
                TestLimits.withTimes(PeerNode.LIMITS, TestLimits.NEVER, 30, silenceMillis),
                16,
                1 << 20,
                64L << 20,
                BUDGET,
                1_000_000);
        Message request = new Message.GetBodies(List.of());
        try (PeerNode sender = PeerNode.start(vertx, 1, PeerNode.NETWORK, limits, Set.of());
                PeerNode fast = PeerNode.start(vertx, 2)) {
            sender.stopClock();
            PeerLink toFast = link(sender, fast);
            try (Wire first = Wire.withSmallBuffer(sender);
                    Wire second = Wire.withSmallBuffer(sender)) {
                first.shakeHands(3);
                second.shakeHands(4);
                List<PeerLink> sluggish = List.of(sender.nextConnected(), sender.nextConnected());
                sendAllThatFits(sluggish);
                first.take(64 << 10);
                second.take(64 << 10);
                // The sockets have taken a part by now, which has made room again.
                sendAllThatFits(sluggish);
                fast.transport.links().getFirst().send(request);

                sender.pass(silenceMillis / 4);

                boolean isHeard = false;
                List<String> ends = new ArrayList<>();
                while (!isHeard || ends.isEmpty()) {
                    PeerNode.Event told = sender.next();
                    isHeard |= told.equals(new PeerNode.Event.Received(toFast, request));
                    if (told instanceof PeerNode.Event.Disconnected(var _, var why)) {
                        ends.add(why.detail());
                    }
                }
                assertThat(ends).allMatch(why -> why.contains("reads too slowly"));
                assertThat(sender.transport.links()).contains(toFast);
            }
        }
    }

    private static void sendAllThatFits(List<PeerLink> links) {
        while (links.stream().filter(link -> link.send(LONG)).count() > 0) {
            // All memory is taken when no link takes any more.
        }
    }

    private PeerLink linkThatTakesNothing(PeerNode sender, PeerNode receiver) throws InterruptedException {
        // On a busy machine, either side would otherwise drop the other as too slow.
        sender.stopClock();
        receiver.stopClock();
        PeerLink link = link(sender, receiver);
        receiver.writer.execute(() -> {
            try {
                released.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return link;
    }

    private static PeerLink link(PeerNode sender, PeerNode receiver) throws InterruptedException {
        sender.dial(receiver);
        PeerLink link = sender.nextConnected();
        receiver.nextConnected();
        return link;
    }
}
