package dev.rensa.node.core;

import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.gossip.RelayListener;
import dev.rensa.node.mempool.MempoolListener;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * Receives node events on the writer thread, after they happened. It must return immediately and must not call back
 * into the node. The mempool sends the {@link MempoolListener} events, so pass the same object to both. Relay traffic
 * is reported through {@link RelayListener}.
 */
public interface NodeListener extends MempoolListener, RelayListener {

    /**
     * The canonical chain moved.
     *
     * @param from the peer that gave the block which caused it; empty for a block of our own
     */
    void chainChanged(ChainChange change, Optional<NodeKey> from);

    default void peerConnected(PeerLink link) {}

    default void peerDisconnected(PeerLink link, Rejection rejection) {}

    /**
     * A peer sent addresses of other nodes, or advertised a host other than its connection's address.
     *
     * @param addresses at most 256, unverified
     */
    default void addressesLearned(PeerInfo from, List<PeerAddress> addresses) {}

    /** The node imported the accounts after a block, which is the head now. */
    default void baseInstalled(ChainHead base) {}

    /** A branch with more work is not followed: an alert, since the network may have split permanently. */
    default void branchRefused(NodeKey peer, Rejection rejection) {}
}
