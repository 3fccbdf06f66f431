package dev.rensa.client.error;

/** A key, a joint account or a proposal cannot be used in this way. Nothing was signed or sent. */
public final class JointException extends RensaException {

    private static final long serialVersionUID = 1;

    private final String code;

    /** Takes a problem code, and a sentence for people. */
    public JointException(String code, String message) {
        super(message, null);
        this.code = code;
    }

    /** The problem code, such as {@code too-few-signatures}. docs/build/joint-accounts.md lists them. */
    public String code() {
        return code;
    }
}
