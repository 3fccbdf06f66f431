package dev.rensa.node.snapshot;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.PendingRequest;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The state of one peer during a snapshot join. Timed-out requests stay open, so a late response can be matched and an
 * unresponsive peer gets no more requests. Writer thread only.
 */
final class JoinPeer {

    /** Maximum number of requests that are open at a peer: one on its way while the other is answered. */
    static final int MAX_REQUESTS = 2;

    /** A peer that lacks a state says so within this time. Until then, its other messages can be taken for the state. */
    private static final long REFUSAL_MILLIS = 1_000;

    private final PeerLink link;
    private final Deque<PendingRequest> requests = new ArrayDeque<>();
    private BlockHash lacking = BlockHash.ZERO;
    private long lackingUntilMillis;

    /** When it connected, plus the time that all its answers took. So neither delays nor a new key bring it forward. */
    private long turnMillis;

    JoinPeer(PeerLink link, long connectedMillis) {
        this.link = link;
        this.turnMillis = connectedMillis;
    }

    /** The peer with the lowest value is asked first. */
    long turnMillis() {
        return turnMillis;
    }

    void answeredAfter(long millis) {
        turnMillis += millis;
    }

    boolean owes(Message request) {
        return requests.stream().anyMatch(open -> open.message().equals(request));
    }

    /** Whether it has owed this answer for a while, and has delivered something since the request. */
    boolean isAnswering(Message request, long nowMillis) {
        return link.isDelivering()
                && requests.stream()
                        .filter(open -> open.message().equals(request))
                        .map(open -> nowMillis - open.sentMillis())
                        .anyMatch(
                                openMillis -> openMillis >= REFUSAL_MILLIS && link.millisSinceDelivery() < openMillis);
    }

    PeerLink link() {
        return link;
    }

    Deque<PendingRequest> requests() {
        return requests;
    }

    /** Whether it can be asked about this state now. */
    boolean isFree(BlockHash state, long nowMillis) {
        return requests.size() < MAX_REQUESTS && mayHave(state, nowMillis) && !isStalled();
    }

    /** Whether it is not known to lack the state. */
    boolean mayHave(BlockHash state, long nowMillis) {
        return !lacking.equals(state) || nowMillis >= lackingUntilMillis;
    }

    /** Whether it has not answered for so long that it is not waited for. */
    boolean isStalled() {
        PendingRequest oldest = requests.peekFirst();
        return oldest != null && oldest.isExpired();
    }

    void lacks(BlockHash state, long untilMillis) {
        lacking = state;
        lackingUntilMillis = untilMillis;
    }
}
