package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;
import java.util.Set;

/** A local rule about which nodes may connect, in addition to the protocol's rules. It never penalises a peer. */
@FunctionalInterface
public interface LinkRule {

    /** Allows every node. */
    LinkRule ALLOW_ALL = _ -> Optional.empty();

    /**
     * The reason why a link to that node is forbidden in both directions; empty if it is allowed. It must be fast and
     * thread-safe.
     */
    Optional<Rejection> judge(NodeKey key);

    /** The nodes whose links are admitted beyond the limits on peers, and never evicted. Fast and thread-safe. */
    default Set<NodeKey> reserved() {
        return Set.of();
    }
}
