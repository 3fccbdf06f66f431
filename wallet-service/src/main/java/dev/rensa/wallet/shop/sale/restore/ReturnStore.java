package dev.rensa.wallet.shop.sale.restore;

import dev.rensa.wallet.key.WalletId;
import java.util.List;

/** Stores which sales have returned, and whose refunds must be read. Safe for concurrent threads and replicas. */
public interface ReturnStore {

    void markReturned(String saleId);

    /** Notes that a wallet's sales with this order number have changed, and may lack refunds. */
    void requestRefunds(WalletId wallet, String order);

    /** Returns such sales, and hides them from other calls until a time. */
    List<String> claimDue(long nowMillis, long untilMillis);

    /** Ends the work on a claimed sale, unless it was requested again meanwhile. */
    void markReconciled(String saleId);
}
