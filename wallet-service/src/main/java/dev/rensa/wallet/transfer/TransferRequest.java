package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.key.Account;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed transfer request.
 *
 * @param requestHash SHA-256 of what the client sent, in hexadecimal
 * @param actor the requester, for the audit log
 * @param approval id of the approval that becomes this transfer, if one does
 * @param planning null for coins
 * @param companion what is stored together with the transfer, if anything is
 */
public record TransferRequest(
        BlockHash network,
        Account from,
        Order order,
        @Nullable String idempotencyKey,
        String requestHash,
        String actor,
        @Nullable String approval,
        @Nullable PlanningInput planning,
        @Nullable Companion companion,
        RequestNote note) {

    /** Creates a request without a companion and a note. */
    public TransferRequest(
            BlockHash network,
            Account from,
            Order order,
            @Nullable String idempotencyKey,
            String requestHash,
            String actor,
            @Nullable String approval,
            @Nullable PlanningInput planning) {
        this(network, from, order, idempotencyKey, requestHash, actor, approval, planning, null, RequestNote.NONE);
    }

    /** Creates a request for coins. */
    public TransferRequest(
            BlockHash network,
            Account from,
            Order order,
            @Nullable String idempotencyKey,
            String requestHash,
            String actor,
            @Nullable String approval) {
        this(network, from, order, idempotencyKey, requestHash, actor, approval, null);
    }

    /** Creates a request that needed no approval. */
    public TransferRequest(
            BlockHash network,
            Account from,
            Order order,
            @Nullable String idempotencyKey,
            String requestHash,
            String actor) {
        this(network, from, order, idempotencyKey, requestHash, actor, null);
    }

    public TransferRequest withOrder(Order other) {
        return new TransferRequest(
                network, from, other, idempotencyKey, requestHash, actor, approval, planning, companion, note);
    }

    public TransferRequest with(PlanningInput input) {
        return new TransferRequest(
                network, from, order, idempotencyKey, requestHash, actor, approval, input, companion, note);
    }

    public TransferRequest with(Companion rows) {
        return new TransferRequest(
                network, from, order, idempotencyKey, requestHash, actor, approval, planning, rows, note);
    }

    /** The same request with a note, and with the hash that covers the note. */
    public TransferRequest with(RequestNote noted, String hash) {
        return new TransferRequest(
                network, from, order, idempotencyKey, hash, actor, approval, planning, companion, noted);
    }
}
