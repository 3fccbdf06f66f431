package dev.rensa.node.peer;

import dev.rensa.service.limit.MinimumPace;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a peer reads fast enough while other peers wait for responses. A few slow queues could otherwise hold all
 * response memory. Belongs to the connection's event loop.
 */
final class ReadPace {

    /**
     * A queue up to this length does not affect other peers: those of all peers together are a small part of the
     * budget.
     */
    static final long LOW_BYTES = 256 << 10;

    /**
     * The minimum reading speed for a longer queue while other peers wait. It equals the minimum speed of a large
     * incoming message.
     */
    static final int MIN_BYTES_PER_SECOND = InboundFrames.MIN_BYTES_PER_SECOND;

    private final MinimumPace pace;

    /**
     * Begins with the full grace period.
     *
     * @param graceNanos how long a peer may read nothing at all while others wait
     */
    ReadPace(long graceNanos, long nowNanos) {
        this.pace = new MinimumPace(
                MIN_BYTES_PER_SECOND,
                TimeUnit.NANOSECONDS.toMillis(graceNanos),
                TimeUnit.NANOSECONDS.toMillis(nowNanos));
    }

    /**
     * Called at short intervals.
     *
     * @param crowded whether others wait to be answered because of unread data
     * @param sentBytes what the peer has read so far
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
