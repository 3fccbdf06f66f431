package dev.rensa.node.mempool;

import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that an offer would evict. The plan is computed first, so a rejected offer changes nothing. The
 * sender of the cheapest transaction loses its highest nonces first, regardless of their fees, because they cannot be
 * mined before the cheap one. The largest transaction evicts about 300 of the smallest.
 */
final class EvictionPlan {

    private final Transaction offered;
    private final @Nullable PooledTransaction replaced;
    private final List<PooledTransaction> victims = new ArrayList<>();
    private long excessBytes;

    /**
     * Starts a plan.
     *
     * @param replaced leaves anyway, being replaced by the offer
     * @param excessBytes what the mempool would hold beyond its limit with the offer and without the replaced one
     */
    EvictionPlan(Transaction offered, @Nullable PooledTransaction replaced, long excessBytes) {
        this.offered = offered;
        this.replaced = replaced;
        this.excessBytes = excessBytes;
    }

    /** Counts a transaction that is evicted for another reason. */
    void add(PooledTransaction victim) {
        victims.add(victim);
        excessBytes -= victim.transaction().size();
    }

    /**
     * Finds enough transactions to evict.
     *
     * @param lowestFeeFirst all that wait
     * @return empty if the offer pays too little, or depends on a transaction that would be evicted
     */
    Optional<List<PooledTransaction>> complete(Iterable<PooledTransaction> lowestFeeFirst) {
        for (PooledTransaction lowest : lowestFeeFirst) {
            if (excessBytes <= 0) {
                break;
            }
            if (!victims.contains(lowest) && (FeeRate.of(offered) <= lowest.feeRate() || !addFromTheEnd(lowest))) {
                return Optional.empty();
            }
        }
        return excessBytes > 0 ? Optional.empty() : Optional.of(victims);
    }

    /** Takes from the sender's highest nonce down to {@code lowest}, until there is room. */
    private boolean addFromTheEnd(PooledTransaction lowest) {
        SenderQueue queue = lowest.queue();
        PooledTransaction victim = queue.last();
        while (victim != null && victim.nonce() >= lowest.nonce() && excessBytes > 0) {
            boolean dependsOnIt =
                    victim.transaction().sender().equals(offered.sender()) && victim.nonce() < offered.nonce();
            if (dependsOnIt || victim == replaced) {
                return false;
            }
            if (!victims.contains(victim)) {
                add(victim);
            }
            victim = queue.before(victim.nonce());
        }
        return true;
    }
}
