package dev.rensa.node.peer.message;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A block body in its wire and storage form: a u31 count and the transactions. It is not validated and may be
 * malformed. The threads that check its signatures decode it.
 */
public final class EncodedBody {

    private final BlockHash block;
    private final byte[] transactions;

    /** Takes the array without copying it; it must not be modified afterwards. */
    public EncodedBody(BlockHash block, byte[] transactions) {
        this.block = block;
        this.transactions = transactions;
    }

    /** The hash of the block that this body claims to belong to. */
    public BlockHash block() {
        return block;
    }

    /** The bytes themselves, not a copy; not to be changed. */
    public byte[] transactions() {
        return transactions;
    }

    /** Length of the transactions in bytes, their count included. */
    public int size() {
        return transactions.length;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EncodedBody that
                && block.equals(that.block)
                && Arrays.equals(transactions, that.transactions);
    }

    @Override
    public int hashCode() {
        return block.hashCode();
    }

    @Override
    public String toString() {
        return "EncodedBody[" + block + ", " + transactions.length + " bytes]";
    }
}
