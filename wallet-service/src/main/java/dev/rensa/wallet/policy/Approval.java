package dev.rensa.wallet.policy;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A request for a second person's approval of a transfer.
 *
 * @param network the network's block 0, in hexadecimal: it is paid there or nowhere
 * @param request the original request, as JSON. For assets it has only the account, the fee and the memo
 * @param requestHash SHA-256 of the request, in hexadecimal
 * @param state {@link #WAITING}, {@link #APPROVED} or {@link #REFUSED}
 * @param transferId the transfer that it became
 * @param operations null for a payment of coins
 */
public record Approval(
        String id,
        String network,
        String wallet,
        String request,
        @Nullable String idempotencyKey,
        String requestHash,
        String state,
        String requestedBy,
        long createdAtMillis,
        @Nullable String decidedBy,
        @Nullable Long decidedAtMillis,
        @Nullable String transferId,
        boolean restored,
        @Nullable ApprovalOperations operations) {

    public static final String WAITING = "awaiting-approval";
    public static final String APPROVED = "approved";
    public static final String REFUSED = "refused";

    /** Older requests cannot be approved, because the requester has probably forgotten or repeated them. */
    public static final Duration MAX_AGE = Duration.ofDays(7);

    /** Maximum number of waiting approvals per wallet. A person must review each one. */
    public static final int MAX_WAITING = 1000;

    public boolean isRefused() {
        return state.equals(REFUSED);
    }

    /**
     * The idempotency key of its transfer, so that retries, concurrent approvals and a repeated request create only one
     * transfer. Clients cannot use the derived key, because an Idempotency-Key must not contain a space.
     */
    public String transferKey() {
        return idempotencyKey == null ? "approval " + id : idempotencyKey;
    }
}
