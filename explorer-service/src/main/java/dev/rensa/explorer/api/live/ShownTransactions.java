package dev.rensa.explorer.api.live;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Samples the transactions whose propagation is published. Viewers can follow only a few per second. Each sampled
 * transaction is reported for every node.
 */
final class ShownTransactions {

    /** Transactions sampled per second. */
    static final int A_SECOND = 10;

    /** Chosen ones that are remembered: those of the last minute. */
    private static final int MAX_REMEMBERED = 60 * A_SECOND;

    private final LongSupplier nanoClock;
    private final Map<String, Boolean> chosen = new LinkedHashMap<>();
    private long windowNanos;
    private int inWindow;

    ShownTransactions(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.windowNanos = nanoClock.getAsLong();
    }

    /** Whether this transaction is sampled. A sampled transaction stays sampled. */
    synchronized boolean isShown(String id) {
        if (chosen.containsKey(id)) {
            return true;
        }
        long now = nanoClock.getAsLong();
        if (now - windowNanos >= TimeUnit.SECONDS.toNanos(1)) {
            windowNanos = now;
            inWindow = 0;
        }
        if (inWindow >= A_SECOND) {
            return false;
        }
        inWindow++;
        chosen.put(id, true);
        if (chosen.size() > MAX_REMEMBERED) {
            chosen.remove(chosen.keySet().iterator().next());
        }
        return true;
    }
}
