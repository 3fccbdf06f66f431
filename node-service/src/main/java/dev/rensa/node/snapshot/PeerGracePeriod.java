package dev.rensa.node.snapshot;

import dev.rensa.node.peer.link.PeerLink;
import java.time.InstantSource;

/**
 * Tracks how long a joining node has had peers. The first peers must not decide the join, however many they are. Keys
 * are free, and inbound peers may connect before this node's own discovery finds any. Writer thread only.
 */
final class PeerGracePeriod {

    /** The wait for more peers after the first outbound one. Discovered nodes respond within seconds. */
    static final long OTHERS_MILLIS = 3_000;

    /**
     * The wait while all peers are inbound. It is three times the source timeout of a search, and applies only once per
     * node.
     */
    static final long INBOUND_ONLY_MILLIS = 10_000;

    private final InstantSource clock;
    private long metMillis = Long.MAX_VALUE;
    private long dialledMillis = Long.MAX_VALUE;

    PeerGracePeriod(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Records a connected peer.
     *
     * @param alone whether it is the only one; earlier peers that have left then do not count
     */
    void met(PeerLink link, boolean alone) {
        if (alone) {
            metMillis = clock.millis();
            dialledMillis = Long.MAX_VALUE;
        }
        if (link.info().outbound()) {
            dialledMillis = Math.min(dialledMillis, clock.millis());
        }
    }

    /** Whether other peers have had time to show a better chain than the first peers. */
    boolean isComplete() {
        return dialledMillis == Long.MAX_VALUE
                ? clock.millis() - metMillis > INBOUND_ONLY_MILLIS
                : clock.millis() - dialledMillis > OTHERS_MILLIS;
    }
}
