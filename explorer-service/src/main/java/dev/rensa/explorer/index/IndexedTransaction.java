package dev.rensa.explorer.index;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;

/**
 * A mined transaction.
 *
 * @param block the canonical block that holds it
 * @param position in that block, from 0
 * @param timestampMillis time of that block
 */
public record IndexedTransaction(
        Transaction transaction, BlockHash block, long height, int position, long timestampMillis) {

    /** A number that rises along the chain. */
    public long place() {
        return Place.of(height, position);
    }
}
