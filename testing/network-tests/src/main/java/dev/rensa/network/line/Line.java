package dev.rensa.network.line;

import java.util.concurrent.TimeUnit;

/** The line to one machine. All connections that lead there share its capacity. Thread-safe. */
public final class Line {

    /** What TCP carries at a round trip of 150 ms and 1 % loss, by the formula of Mathis. */
    private static final long LOSSY_BYTES_PER_SECOND = 119_000;

    /** A hundred packets. */
    private static final long BYTES_PER_LOSS = 146_000;

    private long bytesPerSecond = Long.MAX_VALUE;
    private boolean isLossy;
    private long freeNanos = System.nanoTime();
    private long carriedBytes;

    public synchronized void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** A relay cannot lose packets. It imitates 1 % loss by TCP's speed, and by a stall for every hundredth packet. */
    public synchronized void imitateLoss() {
        bytesPerSecond = LOSSY_BYTES_PER_SECOND;
        isLossy = true;
    }

    /** Returns when these bytes have passed, as {@link System#nanoTime}. */
    synchronized long carry(int bytes) {
        boolean stalls = isLossy && carriedBytes % BYTES_PER_LOSS + bytes >= BYTES_PER_LOSS;
        carriedBytes += bytes;
        freeNanos = Math.max(freeNanos, System.nanoTime())
                + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond
                + (stalls ? 2 * Lines.DELAY.toNanos() : 0);
        return freeNanos;
    }
}
