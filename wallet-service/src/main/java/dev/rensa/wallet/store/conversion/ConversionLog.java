package dev.rensa.wallet.store.conversion;

import java.time.Duration;
import org.jboss.logging.Logger;

/** Logs the progress of a conversion. */
final class ConversionLog {
    private static final Logger LOG = Logger.getLogger(ConversionLog.class);
    private static final Duration BETWEEN_MESSAGES = Duration.ofSeconds(10);

    private final long total;
    private long done;
    private long loggedNanos = System.nanoTime();

    ConversionLog(long total) {
        this.total = total;
    }

    void converted(int rows) {
        done += rows;
        if (rows > 0 && (done == total || System.nanoTime() - loggedNanos >= BETWEEN_MESSAGES.toNanos())) {
            loggedNanos = System.nanoTime();
            LOG.infof("Converting the payments: %d %% done", 100 * done / total);
        }
    }
}
