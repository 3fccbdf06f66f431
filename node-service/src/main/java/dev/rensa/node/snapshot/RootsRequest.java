package dev.rensa.node.snapshot;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.crypto.BlockHash;

/**
 * Decides who is asked for the bucket roots. They have up to 2 MiB, so copies from all peers would crowd a slow line.
 * One peer is asked at a time, and all others when it does not deliver. Writer thread only.
 */
final class RootsRequest {

    /** A peer that only trickles delays a join by this time, and only once. */
    private static final long ALONE_MILLIS = 120_000;

    /** An answer that has begun may pause for this time, as on a line that loses packets. */
    private static final long STALL_MILLIS = 20_000;

    /** If no peer has a suitable state within this time, every block is applied instead. */
    private static final long NO_STATE_MILLIS = 60_000;

    /** The same while answers are arriving. */
    private static final long SLOW_LINE_MILLIS = 900_000;

    private final JoinRequests requests;
    private long sinceMillis;
    private long heardMillis;
    private boolean hasHeard;
    private boolean asksAll;

    RootsRequest(JoinRequests requests, long nowMillis) {
        this.requests = requests;
        this.sinceMillis = nowMillis;
        this.heardMillis = nowMillis;
    }

    void send(BlockHash state, long nowMillis) {
        Message request = new Message.GetStateRoots(state);
        if (requests.isBeingAnswered(request)) {
            heardMillis = nowMillis;
            hasHeard = true;
        }
        long pauseMillis = hasHeard ? STALL_MILLIS : PeerLink.DELIVERY_PAUSE_MILLIS;
        if (!asksAll && (nowMillis - heardMillis >= pauseMillis || nowMillis - sinceMillis >= ALONE_MILLIS)) {
            heardMillis = nowMillis;
            asksAll = true;
            sinceMillis = nowMillis;
        }
        for (JoinPeer peer : requests.free(state)) {
            if (asksAll ? !peer.owes(request) : !requests.isOwed(request)) {
                boolean isAsked = requests.ask(peer, request);
                heardMillis = isAsked && !asksAll ? nowMillis : heardMillis;
            }
        }
    }

    boolean hasFailed(long nowMillis) {
        return asksAll && (nowMillis - heardMillis > NO_STATE_MILLIS || nowMillis - sinceMillis > SLOW_LINE_MILLIS);
    }
}
