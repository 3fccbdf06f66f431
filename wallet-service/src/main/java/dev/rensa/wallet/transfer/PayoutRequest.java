package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.asset.AssetSnapshot;
import dev.rensa.wallet.key.Account;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A payout request whose lines are well-formed.
 *
 * @param orders of 1 to {@link Payout#MAX_LINES} lines. An order of assets has several lines
 * @param requestHash SHA-256 of what the client sent, in hexadecimal
 * @param actor the requester, for the audit log
 * @param snapshot what the lines of an asset depend on; null for coins
 * @param minimumFee the network's, if the fee may fall to it when the coins do not suffice; otherwise null
 */
public record PayoutRequest(
        BlockHash network,
        Account from,
        List<Order> orders,
        String idempotencyKey,
        String requestHash,
        String actor,
        @Nullable AssetSnapshot snapshot,
        @Nullable Amount minimumFee) {

    /** Creates a request for coins. */
    public PayoutRequest(
            BlockHash network,
            Account from,
            List<Order> orders,
            String idempotencyKey,
            String requestHash,
            String actor) {
        this(network, from, orders, idempotencyKey, requestHash, actor, null, null);
    }

    public int lines() {
        return orders.stream().mapToInt(Order::lines).sum();
    }
}
