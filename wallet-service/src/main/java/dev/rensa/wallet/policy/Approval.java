package dev.rensa.wallet.policy;

import dev.rensa.wallet.transfer.RequestNote;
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
 * @param coinsValidUntilMillis the requester's deadline. It is not in the JSON, because release 0.8 must read that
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
        @Nullable ApprovalOperations operations,
        @Nullable Long coinsValidUntilMillis,
        RequestNote note) {

    /** Creates an approval without a note, and without a deadline of coins. */
    public Approval(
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
        this(
                id,
                network,
                wallet,
                request,
                idempotencyKey,
                requestHash,
                state,
                requestedBy,
                createdAtMillis,
                decidedBy,
                decidedAtMillis,
                transferId,
                restored,
                operations,
                null,
                RequestNote.NONE);
    }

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
