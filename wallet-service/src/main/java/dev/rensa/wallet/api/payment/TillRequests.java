package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;

/** The requests of tills. Their transfers have keys of their own, and the shop keeps the requests. */
public interface TillRequests {
    /**
     * Returns the refunds with an idempotency key, and the sales that have it as their order number.
     *
     * @param wallets one of them must be the shop, the customer or the sender of a refund; empty for all wallets
     */
    List<PaymentViews.KeyedRequestView> withKey(BlockHash network, List<String> wallets, String key);
}
