package dev.rensa.wallet.node;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeUnavailableException;

/** Tells the wallet's ledger from other ones. Thread-safe. */
public interface LedgerCheck {

    /** What the blocks of a node show. */
    enum Verdict {
        ACCEPTED,
        /** The node has deleted all heights that the wallet knows. It is used unless another node speaks against it. */
        PRESUMED,
        /** The node has no block that the wallet can compare. It may still be catching up. */
        UNPROVEN,
        /** The node contradicts the wallet's blocks or nonces, and shares no block. */
        OTHER
    }

    /**
     * Compares a node with the stored blocks.
     *
     * @throws NodeUnavailableException if the node does not answer
     * @throws DatabaseException if the stored blocks cannot be read
     */
    Verdict judge(Network network, Node node, long nodeHeight);

    /**
     * Whether the wallet may follow a genesis without its operator's word.
     *
     * @throws DatabaseException if the stored payments cannot be read
     */
    default boolean admits(BlockHash network) {
        return true;
    }
}
