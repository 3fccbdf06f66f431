package dev.rensa.wallet.node;

import java.util.Locale;

/** Whether a node is in use, or why not. */
public enum NodeState {
    /** Requests go to it. */
    IN_USE,
    /** It is on the chain with the most work, but many blocks behind. */
    LAGGING,
    /** It is on a deep fork from the chain with the most work. */
    OTHER_BRANCH,
    /** It has the same genesis, but not the ledger with the wallet's final payments. */
    OTHER_LEDGER,
    /** It belongs to another network, or to one that this wallet rejects. */
    OTHER_NETWORK,
    /** The same node answers at another address already. */
    SAME_NODE,
    /** It has failed the proof of its blocks. */
    UNPROVEN,
    /** It does not respond, or its response is invalid. */
    UNREACHABLE;

    /** The name in API and metrics. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the wallet knows which chain the node has. */
    boolean isAnswer() {
        return this != UNREACHABLE && this != UNPROVEN;
    }
}
