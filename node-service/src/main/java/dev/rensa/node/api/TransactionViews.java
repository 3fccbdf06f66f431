package dev.rensa.node.api;

import dev.rensa.node.mempool.PooledTransaction;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.transaction.Transaction;
import java.util.OptionalLong;

/** Converts transactions to their API form. */
final class TransactionViews {

    private TransactionViews() {}

    /** A transaction in the mempool. */
    static TransactionView waiting(PooledTransaction pooled, String prefix) {
        OptionalLong missingNonce = pooled.missingNonce();
        return missingNonce.isEmpty()
                ? TransactionView.of(pooled.transaction(), prefix, "pending", null)
                : TransactionView.of(pooled.transaction(), prefix, "queued", missingNonce.getAsLong());
    }

    /** A transaction in a block outside the canonical chain. That block does not confirm it. */
    static TransactionView abandoned(Transaction transaction, String prefix) {
        return TransactionView.of(transaction, prefix, "abandoned", null);
    }
}
