package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.transfer.FollowedBlock;

/**
 * Detects a ledger that went back or was reset, and then drops the followed blocks that the ledger has lost. An ordinary
 * reorganisation is no rollback. For the tracker thread.
 */
public interface RollbackCheck {

    /** What the {@link ChainFollower} does next. */
    enum Outcome {
        /** Connect the node's blocks. This is the normal case. */
        CONNECT,
        /** The node has a shorter part of the followed chain. */
        NODE_LAGS,
        /** Send nothing to the node in this round. */
        OTHER_CHAIN
    }

    /** The node's tip is the last followed block. */
    void sawSameTip();

    /**
     * Checks a node whose tip is not the last followed block.
     *
     * @param fork the highest block that wallet and node share
     */
    Outcome check(
            CanonicalChain chain, StatusView status, FollowedBlock fork, boolean allNodesAnswer, long ledgerMillis);

    /** The wallet has followed the node's chain up to its tip, which is not the genesis. */
    void reachedTip();
}
