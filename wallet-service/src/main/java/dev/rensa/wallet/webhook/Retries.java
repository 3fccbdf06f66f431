package dev.rensa.wallet.webhook;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * When a delivery is tried again.
 *
 * @param waits delays after each failed attempt; the delivery fails permanently after the last one
 */
public record Retries(List<Duration> waits) {

    /** Maximum number of attempts that may be configured. */
    public static final int MAX_WAITS = 30;

    /** Maximum pause for a receiver whose requests all fail, or who asks for a pause. */
    static final long MAX_BACKOFF_MILLIS = 300_000;

    private static final long FIRST_BACKOFF_MILLIS = 1000;
    private static final int MAX_DOUBLINGS = 20;

    public Retries {
        waits = List.copyOf(waits);
    }

    /** When the next attempt is due, empty when there is none. */
    OptionalLong next(int attempts, long nowMillis) {
        return attempts > waits.size()
                ? OptionalLong.empty()
                : OptionalLong.of(nowMillis + waits.get(attempts - 1).toMillis());
    }

    /** Returns the pause after a number of consecutive failures. */
    static long backoff(int failures) {
        return Math.min(MAX_BACKOFF_MILLIS, FIRST_BACKOFF_MILLIS << Math.min(failures, MAX_DOUBLINGS));
    }
}
