package dev.rensa.wallet.received;

import org.jspecify.annotations.Nullable;

/**
 * The progress of the search through older blocks for payments to newly added accounts.
 *
 * @param request distinguishes this search from a restarted one
 * @param nextHeight the next block to search
 * @param endHeight the last one; null until the search begins
 */
public record SearchProgress(
        long request, long nextHeight, @Nullable Long endHeight) {

    /** The first block that can pay anything. */
    public static final long FIRST_HEIGHT = 1;

    /** The last block that the search cannot read while no node has those up to a height; null if it needs none. */
    public @Nullable Long lastUnreadable(long missingUpTo) {
        long last = endHeight == null ? missingUpTo : Math.min(endHeight, missingUpTo);
        return nextHeight <= last ? last : null;
    }

    /** Whether all blocks were searched. */
    public boolean isOver() {
        return endHeight != null && nextHeight > endHeight;
    }
}
