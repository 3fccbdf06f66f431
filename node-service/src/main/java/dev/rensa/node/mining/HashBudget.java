package dev.rensa.node.mining;

/**
 * Limits the hash rate, using times that are passed in. The miner starts a new budget for each block template, so
 * unused hashes do not carry over to the next template.
 *
 * <p>Not thread-safe: the miner owns it.
 */
public final class HashBudget {

    /** Highest cap. The hashes of a fifth of a second at this rate, counted in nanoseconds, just fit into a long. */
    public static final long MAX_HASHES_PER_SECOND = 40_000_000_000L;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final long hashesPerSecond;
    private long paidUntilNanos;

    /**
     * Starts with nothing saved.
     *
     * @param hashesPerSecond the cap, 1 to 40 · 10⁹
     * @param nowNanos a time as {@link System#nanoTime} counts it
     */
    public HashBudget(long hashesPerSecond, long nowNanos) {
        if (hashesPerSecond < 1 || hashesPerSecond > MAX_HASHES_PER_SECOND) {
            throw new IllegalArgumentException("a hash cap must be between 1 and " + MAX_HASHES_PER_SECOND
                    + " per second, not " + hashesPerSecond);
        }
        this.hashesPerSecond = hashesPerSecond;
        this.paidUntilNanos = nowNanos;
    }

    /** Counts hashes that were made. */
    public void spend(long hashes) {
        paidUntilNanos += Math.multiplyExact(hashes, NANOS_PER_SECOND) / hashesPerSecond;
    }

    /** How long to wait until this many hashes are available, in nanoseconds; 0 if they are. */
    public long nanosUntil(long hashes, long nowNanos) {
        long wanted = Math.ceilDiv(Math.multiplyExact(hashes, NANOS_PER_SECOND), hashesPerSecond);
        return Math.max(0, paidUntilNanos + wanted - nowNanos);
    }
}
