package dev.rensa.node.app;

import dev.rensa.node.discovery.Candidate;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether a node that has started still waits for its first peer. Nodes that start together would otherwise be ready
 * before they are connected, and each would mine a chain of its own. A node that knows of no other does not wait,
 * because it must be able to start a network alone. The wait never takes longer than {@link #MAX_WAIT_MILLIS}, whatever
 * name servers and other nodes do.
 *
 * <p>Thread-safe.
 */
final class FirstPeer {

    /** Time for several attempts, of which each may take as long as a connection and a handshake: 8 s. */
    static final long MAX_WAIT_MILLIS = 20_000;

    /**
     * The reasons that are typical of a starting node. Other refusals come from a node that answers, and seldom change.
     */
    private static final Set<RejectionReason> PASSING =
            EnumSet.of(RejectionReason.UNREACHABLE, RejectionReason.TIMED_OUT, RejectionReason.SHUTTING_DOWN);

    private final LongSupplier monotonicMillis;
    private final long beganMillis;
    private final BooleanSupplier connected;
    private final Supplier<List<Candidate>> candidates;
    private volatile boolean searched;
    private volatile boolean over;

    /**
     * Begins to wait.
     *
     * @param connected whether there is a peer now
     * @param candidates all addresses that are known
     */
    FirstPeer(LongSupplier monotonicMillis, BooleanSupplier connected, Supplier<List<Candidate>> candidates) {
        this.monotonicMillis = monotonicMillis;
        this.beganMillis = monotonicMillis.getAsLong();
        this.connected = connected;
        this.candidates = candidates;
    }

    /** Called after a search. The node now knows whether other nodes exist. */
    void searched() {
        searched = true;
    }

    boolean isAwaited() {
        if (!over) {
            over = connected.getAsBoolean() || monotonicMillis.getAsLong() - beganMillis >= MAX_WAIT_MILLIS;
        }
        return !over && (!searched || candidates.get().stream().anyMatch(FirstPeer::mayAnswer));
    }

    private static boolean mayAnswer(Candidate candidate) {
        return switch (candidate.state()) {
            case CONNECTED, CONNECTING -> true;
            case REFUSED ->
                candidate
                        .rejection()
                        .map(Rejection::reason)
                        .filter(PASSING::contains)
                        .isPresent();
        };
    }
}
