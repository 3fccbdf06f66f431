package dev.rensa.node.app;

import dev.rensa.node.sync.SyncProgress;
import java.util.function.LongSupplier;

/**
 * Whether a node that has started still lacks blocks that its first peers have. Their claims count here before their
 * headers prove them, so a false claim must not hold the node for long.
 *
 * <p>Example: a node starts at block 1, and its first peer claims block 301.
 *
 * <ol>
 *   <li>The goal is block 301. It does not move with new blocks, so a busy network cannot run away from it.
 *   <li>The node is unready until it has that block, or until nothing has arrived for {@link #MAX_STALL_MILLIS}.
 *   <li>From then on only checked headers decide its readiness.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class FirstCatchUp {

    /** Four times what a peer has for its answer with headers. */
    static final long MAX_STALL_MILLIS = 20_000;

    private final LongSupplier monotonicMillis;
    private boolean hasBegun;
    private int mostPeers;
    private long goal;
    private long received;
    private long movedMillis;
    private volatile boolean isOver;

    FirstCatchUp(LongSupplier monotonicMillis) {
        this.monotonicMillis = monotonicMillis;
    }

    /**
     * Updates the wait.
     *
     * @param isLinked whether a connection exists, which the synchroniser may not know yet
     * @param peers how many peers the synchroniser had before it measured the progress
     */
    boolean isAwaited(boolean isLinked, int peers, SyncProgress progress) {
        return !isOver && (isLinked || peers > 0) && update(peers, progress);
    }

    private synchronized boolean update(int peers, SyncProgress progress) {
        long now = monotonicMillis.getAsLong();
        long present = progress.height() + progress.headerHeight();
        if (!hasBegun || present > received) {
            hasBegun = true;
            received = present;
            movedMillis = now;
        }
        if (peers > mostPeers) {
            mostPeers = peers;
            goal = Math.max(goal, progress.targetHeight());
        }
        // The target falls when a peer fails to prove its claim. Checked headers stay.
        long needed = Math.min(goal, Math.max(progress.targetHeight(), progress.headerHeight()));
        if ((peers > 0 && progress.height() >= needed) || now - movedMillis >= MAX_STALL_MILLIS) {
            isOver = true;
        }
        return !isOver;
    }
}
