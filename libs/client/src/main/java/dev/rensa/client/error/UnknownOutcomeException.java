package dev.rensa.client.error;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The wallet may or may not have accepted a request. Do not treat the payment as failed. Send the same request with the
 * same idempotency key again: it is then paid exactly once.
 */
public final class UnknownOutcomeException extends RensaException {
    private static final long serialVersionUID = 1;

    private final @Nullable String idempotencyKey;

    /**
     * Creates one.
     *
     * @param failure what went wrong last
     */
    public UnknownOutcomeException(String failure, @Nullable String idempotencyKey, @Nullable Throwable cause) {
        super(
                failure + ". The request may have been accepted: "
                        + (idempotencyKey == null
                                ? "check its effect before you repeat it"
                                : "repeat it with the idempotency key " + idempotencyKey),
                cause);
        this.idempotencyKey = idempotencyKey;
    }

    /** The key of the request. Every payment has one; calls such as creating an API key have none. */
    public Optional<String> idempotencyKey() {
        return Optional.ofNullable(idempotencyKey);
    }
}
