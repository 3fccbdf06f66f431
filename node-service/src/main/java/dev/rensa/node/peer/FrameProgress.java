package dev.rensa.node.peer;

import dev.rensa.service.limit.MinimumPace;

/** Measures how a large frame arrives while other peers wait for its memory. Belongs to the connection's event loop. */
final class FrameProgress {

    /** Bytes count half after this time. So a burst is soon forgotten, and a short stall is forgiven. */
    private static final double HALF_LIFE_MILLIS = 2_000;

    private final ReceiveBudget.Share share;
    private final MinimumPace pace;
    private double recentBytes;
    private long lastMillis;
    private int lastBytes;

    FrameProgress(ReceiveBudget.Share share, long nowMillis) {
        this.share = share;
        this.pace = new MinimumPace(InboundFrames.MIN_BYTES_PER_SECOND, InboundFrames.CROWDED_GRACE_MILLIS, nowMillis);
        this.lastMillis = nowMillis;
    }

    /** Whether the frame must make room. Call it at short intervals, with all bytes that have arrived. */
    boolean isOverdue(long nowMillis, int arrivedBytes) {
        boolean isWaitedFor = share.isWaitedFor();
        recentBytes *= Math.pow(0.5, (nowMillis - lastMillis) / HALF_LIFE_MILLIS);
        recentBytes += isWaitedFor ? arrivedBytes - lastBytes : 0;
        lastMillis = nowMillis;
        lastBytes = arrivedBytes;
        return share.mustLeave(recentBytes, pace.isTooSlow(nowMillis, isWaitedFor, arrivedBytes));
    }
}
