package dev.rensa.node.simulation;

/** The line to one machine. All connections that lead there share its capacity. */
final class Line {

    private long bytesPerSecond;
    private long busyUntilMicros;
    private long carriedBytes;

    /** Takes 0 for a line without a limit. */
    void limit(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** Nothing passes before this time, as while TCP waits for a lost packet. */
    void stallUntil(long millis) {
        busyUntilMicros = Math.max(busyUntilMicros, 1_000 * millis);
    }

    boolean isPerfect(long nowMillis) {
        return bytesPerSecond == 0 && busyUntilMicros <= 1_000 * nowMillis;
    }

    /** Returns the time after which these bytes have passed. */
    long carry(int bytes, long nowMillis) {
        carriedBytes += bytes;
        busyUntilMicros = Math.max(busyUntilMicros, 1_000 * nowMillis)
                + (bytesPerSecond == 0 ? 0 : bytes * 1_000_000L / bytesPerSecond);
        return busyUntilMicros / 1_000 - nowMillis;
    }

    /** The bytes of all frames that came while it was limited or stalled. */
    long carriedBytes() {
        return carriedBytes;
    }
}
