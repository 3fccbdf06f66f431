package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A sale and its refunds in blocks, as the database knows them.
 *
 * @param ids of the sale's transaction. It has several if it was signed again after a restore of the ledger
 * @param redeemed 0 for a sale that was never looked up
 * @param mined the amounts by the transactions that refunded them
 */
public record SaleRefunds(AssetId asset, Set<TransactionId> ids, long redeemed, Map<TransactionId, Long> mined) {

    /** What some operations refund of this sale, capped at 2⁶³ − 1. */
    public long refundedBy(List<AssetOperation> operations) {
        long sum = 0;
        for (AssetOperation operation : operations) {
            if (operation instanceof Refund it && it.asset().equals(asset) && ids.contains(it.sale())) {
                sum += Math.min(it.amount(), Long.MAX_VALUE - sum);
            }
        }
        return sum;
    }
}
