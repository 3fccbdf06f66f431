package dev.rensa.node.sync;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;

/** Receives the sync events that matter to an operator. */
@FunctionalInterface
public interface SyncListener {

    /**
     * A peer is on a branch that we do not follow although it has more work: see the limit that the rejection names. An
     * operator must decide.
     */
    void branchRefused(NodeKey peer, Rejection rejection);
}
