package dev.rensa.node.gossip;

import dev.rensa.node.mempool.Mempool;
import dev.rensa.protocol.transaction.Transaction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Current and recent mempool transactions, indexed by their announced short ids. A block may remove a transaction
 * between announcement and request, and another block may bring it back, so it is still served.
 */
final class Offers {

    /**
     * The number of transactions kept even after they leave the mempool. It covers four seconds at 10,000 per second,
     * and requests arrive within one. Most of those that left are in recent blocks, which are in memory anyway. The
     * worst case is 30 MB.
     */
    static final int KEPT = 40_000;

    /**
     * The number of old entries checked per insertion. It is more than one, so that transactions that left the mempool
     * are removed here too.
     */
    private static final int LOOKED_AT = 2;

    private final Mempool mempool;
    private final ShortIdMap<Transaction> byId;
    private final ShortIdQueue inOrder = new ShortIdQueue(Integer.MAX_VALUE);

    Offers(Mempool mempool, long secret) {
        this.mempool = mempool;
        this.byId = new ShortIdMap<>(secret);
    }

    /** Makes the transaction available for requests. */
    void add(Transaction transaction) {
        long id = transaction.id().prefix();
        if (byId.put(id, transaction) == null) {
            inOrder.add(id);
            for (int looked = 0; looked < LOOKED_AT && inOrder.size() > KEPT; looked++) {
                long oldest = inOrder.removeFirst();
                if (isWaiting(oldest)) {
                    inOrder.add(oldest);
                } else {
                    byId.remove(oldest);
                }
            }
        }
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
