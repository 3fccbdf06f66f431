package dev.rensa.node.peer;

import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;

/** A local rule about which nodes may connect, in addition to the protocol's rules. It never penalises a peer. */
@FunctionalInterface
public interface LinkRule {

    /** Anybody. */
    LinkRule ANYBODY = _ -> Optional.empty();

    /** Why there may be no link to that node, whoever dials; empty if there may. From any thread, and quickly. */
    Optional<Rejection> judge(NodeKey key);
}
