package dev.rensa.node.core;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Optional;

/** Why a node cannot judge transactions. */
final class Inability {

    private static final Rejection JOINING = new Rejection(
            RejectionReason.NOT_READY, "this node is still joining from a snapshot: submit to another node");

    private static final Rejection TOO_OLD = new Rejection(
            RejectionReason.NOT_READY, "this node does not know the network's rules: submit to another node");

    private Inability() {}

    static Optional<Rejection> of(ChainView chain) {
        return chain.needsNewerRules()
                ? Optional.of(TOO_OLD)
                : Optional.of(JOINING).filter(_ -> chain.isImporting());
    }
}
