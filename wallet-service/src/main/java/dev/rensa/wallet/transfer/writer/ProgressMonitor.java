package dev.rensa.wallet.transfer.writer;

import java.time.Clock;

/** Records when some work last made progress. Thread-safe. */
public final class ProgressMonitor {

    private final Clock clock;
    private volatile long reportedMillis;

    /** Counts from now on. */
    public ProgressMonitor(Clock clock) {
        this.clock = clock;
        report();
    }

    /** Progress was made. */
    public void report() {
        reportedMillis = clock.millis();
    }

    /** Milliseconds since the last progress. */
    public long silentMillis() {
        return Math.max(0, clock.millis() - reportedMillis);
    }
}
