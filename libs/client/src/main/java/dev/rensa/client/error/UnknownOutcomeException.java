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
    private final @Nullable RefusalException refusal;

    /**
     * Creates one.
     *
     * @param failure what went wrong last
     */
    public UnknownOutcomeException(String failure, @Nullable String idempotencyKey, @Nullable Throwable cause) {
        this(failure, idempotencyKey, cause, null);
    }

    /** Creates one for a refusal that says nothing about earlier calls with the same key. */
    public UnknownOutcomeException(RefusalException refusal, String idempotencyKey) {
        this(
                "this call was refused, which says nothing about earlier ones: " + refusal.getMessage(),
                idempotencyKey,
                refusal,
                refusal);
    }

    private UnknownOutcomeException(
            String failure,
            @Nullable String idempotencyKey,
            @Nullable Throwable cause,
            @Nullable RefusalException refusal) {
        super(
                failure + ". The request may have been accepted: "
                        + (idempotencyKey == null
                                ? "check its effect before you repeat it"
                                : "repeat it with the idempotency key " + idempotencyKey),
                cause);
        this.idempotencyKey = idempotencyKey;
        this.refusal = refusal;
    }

    /**
     * Present if this call has changed nothing, for example because of a revoked API key. Only an earlier call with the
     * same idempotency key can then have been accepted.
     */
    public Optional<RefusalException> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** The key of the request. Every payment has one; calls such as creating an API key have none. */
    public Optional<String> idempotencyKey() {
        return Optional.ofNullable(idempotencyKey);
    }
}
