package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.verdict.Rejection;

/** Events from the connections to the node's logic, always delivered on the writer thread. */
public interface PeerEvents {

    /** A handshake succeeded. At most one link to a node key is connected at any time. */
    void connected(PeerLink link);

    void received(PeerLink link, Message message);

    /** Called once for each {@link #connected}; nothing is received from this link afterwards. */
    void disconnected(PeerLink link, Rejection rejection);
}
