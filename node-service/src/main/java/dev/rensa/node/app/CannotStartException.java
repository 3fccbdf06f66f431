package dev.rensa.node.app;

/** The node cannot start, for a reason that the operator can fix. The message is shown to the operator. */
final class CannotStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    CannotStartException(String sentence) {
        super(sentence);
    }
}
