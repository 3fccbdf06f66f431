package dev.rensa.node.peer;

import dev.rensa.service.limit.MinimumPace;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a peer reads fast enough while other peers wait for responses. A few slow queues could otherwise hold all
 * response memory. Belongs to the connection's event loop.
 */
final class Pace {

    /** A queue up to this length is in nobody's way: those of all peers together are a small part of the budget. */
    static final long LOW_BYTES = 256 << 10;

    /** What a peer should take of a longer queue while others wait: the pace at which a long message must come. */
    static final int MIN_BYTES_PER_SECOND = InboundFrames.MIN_BYTES_PER_SECOND;

    private final MinimumPace pace;

    /**
     * Begins with all credit.
     *
     * @param graceNanos how long a peer may take nothing at all while others wait
     */
    Pace(long graceNanos, long nowNanos) {
        this.pace = new MinimumPace(
                MIN_BYTES_PER_SECOND,
                TimeUnit.NANOSECONDS.toMillis(graceNanos),
                TimeUnit.NANOSECONDS.toMillis(nowNanos));
    }

    /**
     * Called at short intervals.
     *
     * @param crowded whether others wait to be answered because of what is not taken
     * @param sentBytes what the peer took so far
     * @param queuedBytes what waits for it
     */
    boolean isTooSlow(long nowNanos, boolean crowded, long sentBytes, long queuedBytes) {
        boolean tooSlow = pace.isTooSlow(TimeUnit.NANOSECONDS.toMillis(nowNanos), crowded, sentBytes);
        if (queuedBytes <= LOW_BYTES) {
            pace.reset();
            return false;
        }
        return tooSlow;
    }
}
