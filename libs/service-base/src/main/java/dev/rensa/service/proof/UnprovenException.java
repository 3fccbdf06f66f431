package dev.rensa.service.proof;

import dev.rensa.service.node.NodeUnavailableException;

/** A node has failed the proof of its blocks. The message says how, with the node as "it". */
public final class UnprovenException extends NodeUnavailableException {

    private static final long serialVersionUID = 1L;

    private final boolean isForgery;

    private UnprovenException(String message, boolean isForgery) {
        super(message);
        this.isForgery = isForgery;
    }

    /** An answer that no correct node gives. */
    static UnprovenException forgery(String message) {
        return new UnprovenException(message, true);
    }

    /** An answer that does not count now. A correct node can give it, for example during a restore. */
    static UnprovenException refusal(String message) {
        return new UnprovenException(message, false);
    }

    boolean isForgery() {
        return isForgery;
    }
}
