package dev.rensa.service.node;

/**
 * A node joined from a snapshot and was asked for a block at or below its base, whose body it never had. This says
 * nothing about that block: another node may have it.
 */
public final class BelowBaseException extends NodeUnavailableException {

    private static final long serialVersionUID = 1L;

    public BelowBaseException(String message) {
        super(message);
    }
}
