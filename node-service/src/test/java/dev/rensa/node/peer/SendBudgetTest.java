package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.EncodedBody;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.node.peer.message.Wire;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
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
            PeerNode.await("all is taken", () -> sender.transport.sendingBytes() == 0);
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

    /** These peers keep reading, but so slowly that no other peer would get a response for minutes. */
    @Test
    void shouldSoonDropSlowReadersWhileOthersWait() throws Exception {
        PeerLimits limits = TestLimits.withBudgets(
                TestLimits.withTimes(PeerNode.LIMITS, 10_000, 1_000, 8_000), 16, 1 << 20, 64L << 20, BUDGET, 1_000_000);
        int stepMillis = 50;
        int bytesPerStep = ReadPace.MIN_BYTES_PER_SECOND / 2 * stepMillis / 1_000;
        int steps = 30_000 / stepMillis;
        List<Wire> trickling = new ArrayList<>();
        List<PeerLink> sluggish = new ArrayList<>();
        List<String> ends = new ArrayList<>();
        try (PeerNode sender = PeerNode.start(vertx, 1, PeerNode.NETWORK, limits, Set.of());
                PeerNode fast = PeerNode.start(vertx, 2)) {
            PeerLink toFast = link(sender, fast);
            for (int key = 3; key < 7; key++) {
                trickling.add(new Wire(sender));
                trickling.getLast().shakeHands(key);
                sluggish.add(sender.nextConnected());
            }
            fill(sluggish);
            fast.transport.links().getFirst().send(new Message.GetBodies(List.of()));

            boolean asked = false;
            for (int step = 0; step < steps && (!asked || ends.isEmpty()); step++) {
                trickling.removeIf(wire -> !takes(wire, bytesPerStep));
                // The sockets of a busy machine still take something, and then no peer would wait for memory.
                sendAllThatFits(sluggish);
                LockSupport.parkNanos(stepMillis * 1_000_000L);
                while (sender.untold() > 0) {
                    switch (sender.next()) {
                        case PeerNode.Event.Disconnected(var _, var why) -> ends.add(why.detail());
                        case PeerNode.Event.Received(var from, var _) ->
                            asked |= from.key().equals(fast.key());
                        case PeerNode.Event.Connected _ -> {}
                    }
                }
            }

            assertThat(asked)
                    .as("whoever takes everything is heard, though %d bytes wait", sender.transport.sendingBytes())
                    .isTrue();
            assertThat(ends).isNotEmpty().allMatch(why -> why.contains("reads too slowly"));
            assertThat(sender.transport.links()).contains(toFast);
        }
        for (Wire wire : trickling) {
            wire.close();
        }
    }

    /** The sockets take something of it at first. */
    private static void fill(List<PeerLink> links) {
        for (int round = 0; round < 50; round++) {
            sendAllThatFits(links);
            LockSupport.parkNanos(2_000_000);
        }
    }

    private static void sendAllThatFits(List<PeerLink> links) {
        while (links.stream().filter(link -> link.send(LONG)).count() > 0) {
            // All memory is taken when no link takes any more.
        }
    }

    private static boolean takes(Wire wire, int bytes) {
        try {
            wire.take(bytes);
            wire.send(MessageCodec.encode(new Message.Ping(1)));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private PeerLink linkThatTakesNothing(PeerNode sender, PeerNode receiver) throws InterruptedException {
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
