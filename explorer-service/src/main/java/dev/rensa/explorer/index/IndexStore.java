package dev.rensa.explorer.index;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.Checkpoint;
import java.util.List;
import java.util.Optional;

/**
 * Where the index writes. Each change is one transaction: after a kill either all of it is there or nothing. Written by
 * one thread. All methods throw {@link DatabaseException} when the database fails.
 */
public interface IndexStore {

    /** Empty before the first network. */
    Optional<IndexCursor> cursor();

    /** See {@link ChainQueries#oldestHeight}. */
    long oldestHeight();

    /** Hash of the indexed block at a height; empty above the cursor. */
    Optional<BlockHash> hashAt(long height);

    /** Cumulative work of the indexed block at a height; empty above the cursor. */
    Optional<Work> workAt(long height);

    /** Whether this explorer is the single writer of its database. Throws while that is unknown. */
    boolean mayWrite();

    /**
     * Deletes all data and initialises a network with its block 0 and its allocations.
     *
     * @param ordered whether a user requested it; it then runs even if another explorer is the writer
     * @return whether it was done; not if another explorer writes now
     */
    boolean begin(Genesis genesis, boolean ordered);

    /** Whether the index is meant to have every block, and not only a window. */
    boolean keepsAllBlocks();

    /**
     * Replaces all data with one block and the state after it. Nothing changes if that state cannot be read.
     *
     * @param ordered as for {@link #begin}
     * @return whether it was done; not if the cursor has moved since, or another explorer writes now
     */
    boolean beginAt(IndexCursor from, ConnectedBlock first, Checkpoint state, boolean ordered);

    /**
     * Takes back every block above a height, then appends blocks.
     *
     * @param from the cursor that the step was planned at
     * @param keepHeight the last block that stays, at most the cursor's height
     * @param blocks linked to that one and to each other, ascending
     * @return whether it was done; not if the cursor has moved since, or another explorer writes now
     */
    boolean advance(IndexCursor from, long keepHeight, List<ConnectedBlock> blocks);
}
