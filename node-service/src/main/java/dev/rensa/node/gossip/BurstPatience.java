package dev.rensa.node.gossip;

import dev.rensa.node.peer.link.Timers;
import java.util.function.BooleanSupplier;

/**
 * Extends the timeouts of the relay while a validator is sending a burst over a slow line. Asking others would put the
 * same bytes on that line again. A validator can pretend to deliver, so the patience lasts only for a part of
 * each minute. Writer thread only.
 */
final class BurstPatience {

    /** The timeouts that end within this time share one extension. */
    private static final long EXTENSION_MILLIS = 1_500;

    private static final int EXTENSIONS_PER_PERIOD = 8;
    private static final long PERIOD_MILLIS = 60_000;

    private final Timers timers;
    private final BooleanSupplier isDelivering;
    private int extensions;
    private boolean isExtending;

    BurstPatience(Timers timers, BooleanSupplier isDelivering) {
        this.timers = timers;
        this.isDelivering = isDelivering;
    }

    /** Call it when a timeout ends. */
    boolean mayWaitLonger() {
        if (!isDelivering.getAsBoolean()) {
            return false;
        }
        if (!isExtending && extensions < EXTENSIONS_PER_PERIOD) {
            isExtending = true;
            extensions++;
            timers.after(EXTENSION_MILLIS, () -> isExtending = false);
            timers.after(PERIOD_MILLIS, () -> extensions--);
        }
        return isExtending;
    }
}
