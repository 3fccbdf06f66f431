package dev.rensa.wallet.node;

import dev.rensa.protocol.api.StatusView;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * Tracks whether the wallet has read all blocks from before it loaded its database. The database may have gone back,
 * and a substitute for the own node could hide the blocks with the lost payments. Owned by the writer thread.
 */
public final class CatchUp {

    private final long loadedMillis;
    private final BooleanSupplier usesSubstitute;
    private final LongPredicate isStored;

    private long targetHeight = Long.MAX_VALUE;
    private boolean hasUsedSubstitute;
    private boolean isDone;

    public CatchUp(long loadedMillis, BooleanSupplier usesSubstitute, LongPredicate isStored) {
        this.loadedMillis = loadedMillis;
        this.usesSubstitute = usesSubstitute;
        this.isStored = isStored;
    }

    /** Whether a node may be hiding lost payments. */
    public boolean isInDoubt() {
        hasUsedSubstitute |= !isDone && usesSubstitute.getAsBoolean();
        return hasUsedSubstitute && !isDone;
    }

    public void noteSubstitute() {
        hasUsedSubstitute = true;
    }

    /** Takes a proven tip that the wallet has followed. A substitute's tip counts only if it is new. */
    public void reach(StatusView tip, boolean isSubstitute) {
        if (!isDone && (!isSubstitute || tip.tipTimestampMillis() > loadedMillis)) {
            // The replica that stores the blocks may always be a little behind this one.
            targetHeight = Math.min(targetHeight, tip.height());
            isDone = isStored.test(targetHeight);
        }
    }
}
