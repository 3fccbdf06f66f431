package dev.rensa.service.limit;

/**
 * Decides whether bytes move fast enough while others wait for the memory that they occupy. A peer or client that moves
 * a few bytes occasionally is still too slow. Not thread-safe.
 */
public final class MinimumPace {

    private final long bytesPerSecond;
    private final long graceMillis;
    private long creditMillis;
    private long lastMillis;
    private long lastBytes;

    /**
     * Begins with the whole grace period.
     *
     * @param bytesPerSecond what has to move while others wait
     * @param graceMillis how long nothing at all may move meanwhile
     */
    public MinimumPace(long bytesPerSecond, long graceMillis, long nowMillis) {
        this.bytesPerSecond = bytesPerSecond;
        this.graceMillis = graceMillis;
        this.creditMillis = graceMillis;
        this.lastMillis = nowMillis;
    }

    /**
     * Accounts for the time since the last call. It assumes that the current state applied throughout, so call it at
     * short intervals.
     *
     * @param crowded whether others wait
     * @param movedBytes all that has moved so far
     */
    public boolean isTooSlow(long nowMillis, boolean crowded, long movedBytes) {
        long earned = (movedBytes - lastBytes) * 1_000 / bytesPerSecond;
        long spent = crowded ? nowMillis - lastMillis : 0;
        creditMillis = Math.clamp(creditMillis + earned - spent, 0, graceMillis);
        lastMillis = nowMillis;
        lastBytes = movedBytes;
        return crowded && creditMillis == 0;
    }

    /** Restores the whole grace period. */
    public void reset() {
        creditMillis = graceMillis;
    }
}
