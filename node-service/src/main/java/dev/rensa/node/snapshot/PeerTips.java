package dev.rensa.node.snapshot;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.Optional;

/** Information about the branches that peers follow. */
public interface PeerTips {

    /** Whether no peer is believed to have a better header than this node. */
    boolean areKnown();

    /** Whether a download of headers that began by this time still goes on at full speed. */
    boolean isDownloadingSince(long millis);

    /** A peer's tip, if its header is stored. */
    Optional<BlockHash> proven(NodeKey peer);
}
