package dev.rensa.wallet.node;

import java.io.Serial;

/**
 * No node has the block at some height, because all available nodes begin at a later one. Callers must leave
 * their state unchanged. The message names the node and the reason.
 */
public final class UnknownHistoryException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    UnknownHistoryException(String message) {
        super(message);
    }
}
