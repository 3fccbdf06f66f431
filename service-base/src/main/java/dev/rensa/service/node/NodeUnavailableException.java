package dev.rensa.service.node;

/** A node did not respond, or its response cannot be read. The message is a sentence for people. */
public class NodeUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public NodeUnavailableException(String message) {
        super(message);
    }

    public NodeUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
