package dev.rensa.node.app;

/** The backoff between discovery runs of a node without peers. It grows up to the normal interval. Not thread-safe. */
final class SearchPauses {

    static final long SHORTEST_MILLIS = 1_000;

    private final long intervalMillis;
    private long nextMillis = SHORTEST_MILLIS;

    SearchPauses(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /** The pause after a search that found no peer. */
    long next() {
        long pause = Math.min(nextMillis, intervalMillis);
        nextMillis = 2 * pause;
        return pause;
    }

    /** Resets the backoff when there is a peer, so that the node searches soon after losing all peers. */
    void reset() {
        nextMillis = SHORTEST_MILLIS;
    }
}
