package dev.rensa.node.app.settings;

/** The node cannot start, for a reason that the operator can fix. The message is shown to the operator. */
public final class CannotStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public CannotStartException(String sentence) {
        super(sentence);
    }

    public CannotStartException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
