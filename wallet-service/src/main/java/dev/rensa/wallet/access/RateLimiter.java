package dev.rensa.wallet.access;

import dev.rensa.service.limit.BoundedMap;
import dev.rensa.service.limit.TokenBucket;
import java.util.Map;
import java.util.function.LongSupplier;

/** One token bucket per client. The burst size is two seconds of requests. Thread-safe. */
public final class RateLimiter {

    /** Maximum number of clients. An evicted client gets a full bucket, so its identity must be expensive to change. */
    static final int MAX_CLIENTS = 10_000;

    private static final double BURST_SECONDS = 2;

    private final LongSupplier nanoTime;

    /** The least recently used entry is evicted first. Guarded by itself. */
    private final Map<String, TokenBucket> buckets = BoundedMap.lru(MAX_CLIENTS);

    /**
     * Creates a limiter.
     *
     * @param nanoTime a clock that never goes back, in nanoseconds
     */
    public RateLimiter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Counts a request; 0 if it may pass, else the seconds, rounded up, after which one may pass again. */
    public long take(String client, double perSecond) {
        long now = nanoTime.getAsLong();
        double burst = Math.max(1, perSecond * BURST_SECONDS);
        synchronized (buckets) {
            TokenBucket bucket = buckets.computeIfAbsent(client, name -> new TokenBucket(burst, now));
            return bucket.take(1, perSecond, burst, now)
                    ? 0
                    : Math.max(1, (long) Math.ceil(bucket.secondsUntil(1, perSecond)));
        }
    }

    int clients() {
        synchronized (buckets) {
            return buckets.size();
        }
    }
}
