package dev.rensa.service.node;

/** A node did not respond, or its response cannot be read. The message is human-readable. */
public sealed class NodeTroubleException extends Exception permits BelowBaseException {

    private static final long serialVersionUID = 1L;

    public NodeTroubleException(String message) {
        super(message);
    }

    public NodeTroubleException(String message, Throwable cause) {
        super(message, cause);
    }
}
