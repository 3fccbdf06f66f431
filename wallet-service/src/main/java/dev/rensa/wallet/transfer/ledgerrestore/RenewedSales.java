package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.writer.SaleRenewal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets refunds and revocations name the transaction that the ledger has. A lost sale gets a new transaction id when it
 * is signed again, and the old id then leads nowhere. Thread-safe.
 */
public final class RenewedSales implements SaleRenewal {

    private final TransferStore store;

    public RenewedSales(TransferStore store) {
        this.store = store;
    }

    /** An order without refunds and revocations costs no query. */
    @Override
    public Order withPresentIds(BlockHash network, Order order) {
        if (!(order instanceof Order.Assets assets)) {
            return order;
        }
        Map<TransactionId, TransactionId> present = new HashMap<>();
        List<AssetOperation> plan = assets.operations().plan().stream()
                .map(each -> NamedSale.in(each)
                        .map(sale ->
                                NamedSale.replace(each, present.computeIfAbsent(sale, id -> presentId(network, id))))
                        .orElse(each))
                .toList();
        return present.isEmpty() ? order : assets.withPlan(plan);
    }

    private TransactionId presentId(BlockHash network, TransactionId named) {
        return store.findByFormer(network, named)
                .filter(sale -> !sale.isBeingCancelled())
                .map(Transfer::transaction)
                .map(Transaction::id)
                .orElse(named);
    }
}
