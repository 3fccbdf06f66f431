package dev.rensa.explorer.api.live;

import dev.rensa.service.limit.BoundedMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Samples the transactions whose propagation is published. Viewers can follow only a few per second. Each sampled
 * transaction is reported for every node.
 */
final class ShownTransactions {

    static final int SAMPLES_PER_SECOND = 10;

    /** Enough for the samples of the last minute. */
    private static final int MAX_SAMPLED_IDS = 60 * SAMPLES_PER_SECOND;

    private final LongSupplier nanoClock;
    private final Map<String, Boolean> sampledIds = BoundedMap.fifo(MAX_SAMPLED_IDS);
    private long windowStartNanos;
    private int samplesInWindow;

    ShownTransactions(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.windowStartNanos = nanoClock.getAsLong();
    }

    /** Whether this transaction is sampled. A sampled transaction stays sampled. */
    synchronized boolean isShown(String id) {
        if (sampledIds.containsKey(id)) {
            return true;
        }
        long now = nanoClock.getAsLong();
        if (now - windowStartNanos >= TimeUnit.SECONDS.toNanos(1)) {
            windowStartNanos = now;
            samplesInWindow = 0;
        }
        if (samplesInWindow >= SAMPLES_PER_SECOND) {
            return false;
        }
        samplesInWindow++;
        sampledIds.put(id, true);
        return true;
    }
}
