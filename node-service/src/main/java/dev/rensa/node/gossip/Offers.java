package dev.rensa.node.gossip;

import dev.rensa.node.mempool.Mempool;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Current and recent mempool transactions, indexed by their announced short ids. A block may remove a transaction
 * between announcement and request, and another block may bring it back, so it is still served.
 */
final class Offers {

    /**
     * The number of transactions kept even after they leave the mempool. It covers four seconds at 10,000 per second,
     * and requests arrive within one. Most of those that left are in recent blocks, which are in memory anyway.
     */
    static final int KEPT = 40_000;

    /** The size of those that are kept. Only operations on assets and joint transactions reach it before that number. */
    static final int KEPT_BYTES = KEPT * CoinTransaction.MAX_BYTES;

    /**
     * The number of old entries checked per insertion. It is more than one, so that transactions that left the mempool
     * are removed here too. A large transaction checks more, in proportion to its size.
     */
    private static final int LOOKED_AT = 2;

    private final Mempool mempool;
    private final ShortIdMap<Transaction> byId;
    private final ShortIdQueue inOrder = new ShortIdQueue(Integer.MAX_VALUE);
    private long bytes;

    Offers(Mempool mempool, long secret) {
        this.mempool = mempool;
        this.byId = new ShortIdMap<>(secret);
    }

    /** Makes the transaction available for requests. */
    void add(Transaction transaction) {
        long id = transaction.id().prefix();
        Transaction before = byId.put(id, transaction);
        bytes += transaction.size() - (before == null ? 0 : before.size());
        if (before == null) {
            inOrder.add(id);
            int most = LOOKED_AT * Math.ceilDiv(transaction.size(), CoinTransaction.MAX_BYTES);
            for (int looked = 0; looked < most && (inOrder.size() > KEPT || bytes > KEPT_BYTES); looked++) {
                long oldest = inOrder.removeFirst();
                if (isWaiting(oldest)) {
                    inOrder.add(oldest);
                } else {
                    bytes -= Objects.requireNonNull(byId.get(oldest)).size();
                    byId.remove(oldest);
                }
            }
        }
    }

    /** Whether the mempool dropped it as invalid before. Peers did the same, so it must be announced again. */
    boolean wasDropped(Transaction transaction) {
        return transaction instanceof AssetTransaction
                && mempool.fate(transaction.id())
                        .filter(fate -> fate.waited()
                                && DeferredTransactions.dependsOnAssets(
                                        fate.cause().reason()))
                        .isPresent();
    }

    @Nullable
    Transaction find(long id) {
        return byId.get(id);
    }

    /** Whether it waits to be mined, so that announcing it is useful. */
    boolean isWaiting(long id) {
        Transaction transaction = byId.get(id);
        return transaction != null && mempool.contains(transaction.id());
    }

    /** Visits the latest ones, until the visitor stops. */
    boolean visit(Predicate<Transaction> wantsMore) {
        for (int i = inOrder.size() - 1; i >= Math.max(0, inOrder.size() - KEPT); i--) {
            Transaction transaction = byId.get(inOrder.get(i));
            if (transaction != null && !wantsMore.test(transaction)) {
                return false;
            }
        }
        return true;
    }
}
