package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.key.Account;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A payout request whose lines are well-formed.
 *
 * @param orders of 1 to {@link Payout#MAX_LINES} lines. An order of assets has several lines
 * @param requestHash SHA-256 of what the client sent, in hexadecimal
 * @param actor the requester, for the audit log
 * @param planning null for coins
 * @param notes one for each order
 */
public record PayoutRequest(
        BlockHash network,
        Account from,
        List<Order> orders,
        String idempotencyKey,
        String requestHash,
        String actor,
        @Nullable PlanningInput planning,
        List<RequestNote> notes) {

    /** Creates a request without notes. */
    public PayoutRequest(
            BlockHash network,
            Account from,
            List<Order> orders,
            String idempotencyKey,
            String requestHash,
            String actor,
            @Nullable PlanningInput planning) {
        this(
                network,
                from,
                orders,
                idempotencyKey,
                requestHash,
                actor,
                planning,
                Collections.nCopies(orders.size(), RequestNote.NONE));
    }

    /** Creates a request for coins. */
    public PayoutRequest(
            BlockHash network,
            Account from,
            List<Order> orders,
            String idempotencyKey,
            String requestHash,
            String actor) {
        this(network, from, orders, idempotencyKey, requestHash, actor, null);
    }

    public int lines() {
        return orders.stream().mapToInt(Order::lines).sum();
    }

    /** The same with the trace of the attempt that sends it. */
    public PayoutRequest tracedBy(String traceId) {
        return new PayoutRequest(
                network,
                from,
                orders,
                idempotencyKey,
                requestHash,
                actor,
                planning,
                notes.stream().map(note -> note.tracedBy(traceId)).toList());
    }
}
