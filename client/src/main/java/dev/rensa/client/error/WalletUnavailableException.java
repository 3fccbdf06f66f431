package dev.rensa.client.error;

import org.jspecify.annotations.Nullable;

/** The wallet could not be reached, or could not serve the call. This call changed nothing, so repeat it later. */
public final class WalletUnavailableException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String code;

    /**
     * Creates one.
     *
     * @param code the problem code of the last answer, or an empty text
     */
    public WalletUnavailableException(String message, String code, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** The problem code of the last answer, such as {@code no-node}; empty if the wallet did not answer. */
    public String code() {
        return code;
    }
}
