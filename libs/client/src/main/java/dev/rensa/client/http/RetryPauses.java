package dev.rensa.client.http;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** The growing pauses between attempts, within a time limit. One thread uses it. */
public final class RetryPauses {

    private static final long FIRST_MILLIS = 50;
    private static final long LONGEST_MILLIS = 2_000;

    /** Longer limits would overflow a count of nanoseconds. */
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private final long startNanos = System.nanoTime();
    private final Duration limit;
    private long nextMillis = FIRST_MILLIS;

    /** Starts the time limit. */
    public RetryPauses(Duration limit) {
        this.limit = bounded(limit);
    }

    /** The nearest duration that is not negative, and that can be counted in nanoseconds. */
    static Duration bounded(Duration time) {
        if (time.isNegative()) {
            return Duration.ZERO;
        }
        return time.compareTo(FOREVER) > 0 ? FOREVER : time;
    }

    /** The rest of the time limit, at least zero. */
    public Duration left() {
        Duration left = limit.minusNanos(System.nanoTime() - startNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /**
     * Pauses. A random part keeps many clients from returning at the same moment.
     *
     * @param least the shortest permitted pause
     * @return false if no time is left for another attempt, or if the thread is interrupted
     */
    public boolean pause(Duration least) {
        Duration left = left();
        if (left.compareTo(least) <= 0 || left.isZero()) {
            return false;
        }
        long millis = ThreadLocalRandom.current().nextLong(nextMillis / 2, nextMillis + 1);
        nextMillis = Math.min(2 * nextMillis, LONGEST_MILLIS);
        try {
            Thread.sleep(Math.min(Math.max(millis, least.toMillis()), left.toMillis() + 1));
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
