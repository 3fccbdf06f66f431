package dev.rensa.wallet.books;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.KnownBlock;

/**
 * A block that the books have read.
 *
 * @param atMillis the highest time of this block and all before it
 */
public record BookBlock(long height, BlockHash hash, long atMillis) implements KnownBlock {

    /** Stands before block 0. */
    public static final BookBlock NONE = new BookBlock(-1, BlockHash.ZERO, 0);

    BookBlock then(Block next) {
        return new BookBlock(
                next.height(), next.hash(), Math.max(atMillis, next.header().timestampMillis()));
    }
}
