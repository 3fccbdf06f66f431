package dev.rensa.protocol.execution;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * R-A15: the calendar sums that one block may need. A {@code certify}, and the first issue under a cap, read about 80
 * entries. Size does not limit that enough: a block could make a validator read and keep millions. For one thread.
 */
public final class CalendarLoad {

    /** The most {@code certify} operations and distinct assets of a block, together. */
    public static final int MAX = 4_096;

    private final Set<AssetId> assets = new HashSet<>();
    private int certifications;

    /** Checks the limit for the transactions of a block. */
    static Optional<Rejection> check(List<Transaction> transactions) {
        CalendarLoad load = new CalendarLoad();
        for (Transaction transaction : transactions) {
            load.add(transaction);
            if (load.total() > MAX) {
                return Optional.of(new Rejection(
                        RejectionReason.BLOCK_TOO_LARGE,
                        "its certify operations and distinct assets are more than " + MAX + " together"));
            }
        }
        return Optional.empty();
    }

    /** Whether the block stays within the limit with this transaction. */
    public boolean hasRoomFor(AssetTransaction transaction) {
        // An operation adds 2 at most, so only a block near the limit needs an exact count.
        if (total() + 2 * transaction.operations().size() <= MAX) {
            return true;
        }
        CalendarLoad more = new CalendarLoad();
        more.add(transaction);
        more.assets.removeIf(assets::contains);
        return total() + more.total() <= MAX;
    }

    public void add(Transaction transaction) {
        if (transaction instanceof AssetTransaction it) {
            for (AssetOperation operation : it.operations()) {
                assets.addAll(operation.assets());
                certifications += operation instanceof AssetOperation.Certify ? 1 : 0;
            }
        }
    }

    private int total() {
        return assets.size() + certifications;
    }
}
