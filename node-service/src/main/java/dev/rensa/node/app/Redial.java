package dev.rensa.node.app;

import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Dials again when a link is lost: at once, and then often for some minutes. The periodic search follows afterwards.
 * Its state belongs to the thread of the schedule.
 */
final class Redial {

    /** It also limits the dials that a peer can cause by closing its links. */
    private static final long PAUSE_MILLIS = 2_000;

    /** Three minutes, in which a router or a machine restarts. */
    private static final int ATTEMPTS = 90;

    /** Other reasons are decisions, which a new connection would not change. */
    private static final Set<RejectionReason> LOSSES =
            Set.of(RejectionReason.TIMED_OUT, RejectionReason.UNREACHABLE, RejectionReason.SHUTTING_DOWN);

    private final PeerTransport transport;
    private final ScheduledExecutorService schedule;
    private final Consumer<Set<NodeKey>> dial;
    private final Map<NodeKey, Integer> attemptsLeft = new HashMap<>();

    Redial(PeerTransport transport, ScheduledExecutorService schedule, Consumer<Set<NodeKey>> dial) {
        this.transport = transport;
        this.schedule = schedule;
        this.dial = dial;
    }

    /** From any thread. */
    void linkEnded(PeerInfo peer, Rejection why) {
        if (LOSSES.contains(why.reason()) && (peer.outbound() || transport.isReserved(peer.key()))) {
            schedule.execute(() -> {
                boolean isIdle = attemptsLeft.isEmpty();
                attemptsLeft.put(peer.key(), ATTEMPTS);
                if (isIdle) {
                    attempt();
                }
            });
        }
    }

    private void attempt() {
        transport.links().forEach(link -> attemptsLeft.remove(link.key()));
        attemptsLeft.keySet().removeIf(key -> transport.freePlaces() == 0 && !transport.isReserved(key));
        attemptsLeft.values().removeIf(left -> left == 0);
        attemptsLeft.replaceAll((_, left) -> left - 1);
        if (!attemptsLeft.isEmpty()) {
            var _ = schedule.schedule(this::attempt, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            dial.accept(attemptsLeft.keySet());
        }
    }
}
