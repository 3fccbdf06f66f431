package dev.rensa.node.peer;

import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;

/** The result of a dial. */
public sealed interface DialOutcome {

    /** The handshake succeeded; {@link PeerEvents#connected} has been or is about to be called. */
    record Connected(NodeKey nodeKey) implements DialOutcome {}

    /**
     * No connection.
     *
     * @param rejection which side refused and why
     * @param nodeKey the key of the node at that address, if it was proved
     */
    record Refused(Rejection rejection, Optional<NodeKey> nodeKey) implements DialOutcome {}
}
