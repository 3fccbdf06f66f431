package dev.rensa.explorer.history;

import dev.rensa.explorer.passport.TransactionObservation;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores history. Thread-safe. Database failures are thrown as {@code DatabaseException}. */
public interface HistoryStore {

    /** Whether this explorer is the single writer of its database. Throws while that is unknown. */
    boolean mayWrite();

    /** A number that changes whenever another explorer may have written since this one last held the lease. */
    long term();

    /**
     * Stores a batch atomically and deletes rows beyond the retention limits. It deletes up to twice as many rows of
     * each kind as it adds, so that cleanup keeps up. A retry of the last stored batch is not stored again.
     *
     * @param term the {@link #term} in which the batch was built
     * @return whether it was kept; not if another explorer writes now, or may have written since that term began
     */
    boolean keep(HistoryBatch batch, Bounds bounds, long term);

    /**
     * Deletes one batch of each kind of row beyond the retention limits.
     *
     * @return the number of deleted rows; 0 if none are left to delete
     */
    int forget(Bounds bounds);

    /** When the newest event was published; 0 without one. */
    long newestMillis(BlockHash network);

    /** When the oldest event that is kept was published. */
    Optional<Long> oldestMillis(BlockHash network);

    /** The last snapshot of all heads at or before a time. */
    Optional<PublishedEvent> keyframe(BlockHash network, long atMillis);

    /**
     * Events in publication order.
     *
     * @param fromMillis inclusive start
     * @param toMillis inclusive end
     * @param after number of the last one of the previous page, for its time; 0 for the first page
     */
    List<PublishedEvent> events(BlockHash network, long fromMillis, long toMillis, long after, int limit);

    /** Blocks between two heights, both included, highest first, with their arrivals. */
    List<TreeBlock> blocks(BlockHash network, long lowest, long highest, int limit);

    /** A block with its arrivals, on whatever branch. */
    Optional<TreeBlock> block(BlockHash network, BlockHash hash);

    /** Stamps of the pages that were kept last, by their transactions. */
    Map<TransactionId, List<TransactionObservation>> newestStamps(int pages);

    /** A transaction's stamps in the order in which they came. */
    List<TransactionObservation> stamps(TransactionId id);
}
