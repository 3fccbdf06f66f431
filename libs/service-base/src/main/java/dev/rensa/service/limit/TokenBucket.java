package dev.rensa.service.limit;

/** Allows a number of units per second on average. Unused units are saved up to the capacity. Not thread-safe. */
public final class TokenBucket {

    private static final double NANOS_PER_SECOND = 1e9;

    private double units;
    private long filledNanos;

    /**
     * Creates a bucket with an initial number of units.
     *
     * @param units saved at the beginning
     * @param nowNanos a time as {@link System#nanoTime} counts it
     */
    public TokenBucket(double units, long nowNanos) {
        this.units = units;
        this.filledNanos = nowNanos;
    }

    /**
     * Takes units if there are enough. Work larger than the capacity passes when the bucket is full; the next work then
     * waits until the difference is refilled.
     *
     * @param wanted more than 0
     * @param perSecond what is refilled
     * @param capacity maximum number of saved units
     */
    public boolean take(double wanted, double perSecond, double capacity, long nowNanos) {
        units = Math.min(capacity, units + (nowNanos - filledNanos) * (perSecond / NANOS_PER_SECOND));
        filledNanos = nowNanos;
        if (units < Math.min(wanted, capacity)) {
            return false;
        }
        units -= wanted;
        return true;
    }

    /** Seconds after the last call until that many units are there. */
    public double secondsUntil(double wanted, double perSecond) {
        return Math.max(0, wanted - units) / perSecond;
    }
}
