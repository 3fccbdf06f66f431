package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.NamedSale;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets refunds and revocations name the transaction that the ledger has. A lost payment gets another id when it is
 * signed again, and nobody could connect the old id with it. Thread-safe.
 */
public final class RenewedSales {

    private final BlockHash network;
    private final TransferStore store;

    RenewedSales(BlockHash network, TransferStore store) {
        this.network = network;
        this.store = store;
    }

    /** The same order with the present ids. One without reversals costs no query. */
    public Order rename(Order order) {
        if (!(order instanceof Order.Assets assets)) {
            return order;
        }
        Map<TransactionId, TransactionId> present = new HashMap<>();
        List<AssetOperation> plan = assets.operations().plan().stream()
                .map(each -> NamedSale.in(each)
                        .map(sale -> NamedSale.replace(each, present.computeIfAbsent(sale, this::presentId)))
                        .orElse(each))
                .toList();
        return present.isEmpty() ? order : assets.withPlan(plan);
    }

    private TransactionId presentId(TransactionId named) {
        return store.findByFormer(network, named)
                .filter(sale -> !sale.isBeingCancelled())
                .map(Transfer::transaction)
                .map(Transaction::id)
                .orElse(named);
    }
}
