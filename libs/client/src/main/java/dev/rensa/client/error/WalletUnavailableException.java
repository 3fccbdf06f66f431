package dev.rensa.client.error;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The wallet could not be reached, or could not serve the call. This call changed nothing, so repeat it later. */
public final class WalletUnavailableException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String code;
    private final Duration retryAfter;
    private final String reason;

    /**
     * Creates one.
     *
     * @param code the problem code of the last answer, or an empty text
     */
    public WalletUnavailableException(String message, String code, @Nullable Throwable cause) {
        this(message, message, code, cause, Duration.ZERO);
    }

    /** Creates one whose message names the call as well as the reason, with the pause that the last answer asked for. */
    public WalletUnavailableException(
            String message, String reason, String code, @Nullable Throwable cause, Duration retryAfter) {
        super(message, cause);
        this.reason = reason;
        this.code = code;
        this.retryAfter = retryAfter.isNegative() ? Duration.ZERO : retryAfter;
    }

    /** The problem code of the last answer, such as {@code no-node}; empty if the wallet did not answer. */
    public String code() {
        return code;
    }

    /** Why the call failed, for people. Unlike the message, it does not name the call. */
    public String reason() {
        return reason;
    }

    /** The pause that the last answer asked for with {@code Retry-After}; zero if it named none. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
