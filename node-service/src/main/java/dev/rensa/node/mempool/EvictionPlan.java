package dev.rensa.node.mempool;

import dev.rensa.node.mempool.PoolIndex.Ranking.Rank;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The transactions that an offer would evict. The plan is computed first, so a rejected offer changes nothing. A sender
 * loses its highest nonces first, regardless of their fees, because they cannot be mined before the lower ones. The
 * largest transaction evicts about 300 of the smallest.
 */
final class EvictionPlan {

    private final PoolIndex index;
    private final MempoolLimits limits;
    private final Transaction offered;
    private final SenderQueue own;

    private final Set<PooledTransaction> victims = new LinkedHashSet<>();

    /** By how much the plan changes the bytes of each sender, and of all. */
    private final Map<SenderQueue, Long> growthBySender = new HashMap<>();

    private long growth;

    /** Starts a plan for an offer, whose sender has the queue {@code own}. */
    EvictionPlan(PoolIndex index, MempoolLimits limits, Transaction offered, SenderQueue own) {
        this.index = index;
        this.limits = limits;
        this.offered = offered;
        this.own = own;
        PooledTransaction replaced = own.get(offered.nonce());
        grow(
                own,
                offered.size() - (replaced == null ? 0 : replaced.transaction().size()));
    }

    List<PooledTransaction> victims() {
        return List.copyOf(victims);
    }

    void add(PooledTransaction victim) {
        if (victims.add(victim)) {
            grow(victim.queue(), -victim.transaction().size());
        }
    }

    /** Keeps a queued offer within the share of its sender, at the cost of its later nonces. False if it cannot. */
    boolean fitsQueueOfSender() {
        takeLaterNonces(queuedBytes(own) - limits.maxQueuedBytesPerSender());
        return queuedBytes(own) <= limits.maxQueuedBytesPerSender();
    }

    /** Makes room for a queued offer, at the cost of senders with more queued bytes. False if it cannot. */
    boolean fitsQueue() {
        for (Rank other : index.queued().largestFirst()) {
            if (queuedExcess() <= 0 || other.bytes() <= queuedBytes(own)) {
                break;
            }
            takeQueued(other.queue(), Math.min(queuedExcess(), queuedBytes(other.queue()) - queuedBytes(own)));
        }
        takeLaterNonces(queuedExcess());
        return queuedExcess() <= 0;
    }

    /**
     * Makes room for a pending offer, whatever it pays: first at the cost of queued transactions, then of senders that
     * have more than a fair share and more than its own sender. False if that is not enough.
     */
    boolean fitsWithoutFee() {
        for (Rank any : index.queued().largestFirst()) {
            if (excess() <= 0) {
                break;
            }
            takeQueued(any.queue(), excess());
        }
        long kept = Math.max(bytes(own), MempoolLimits.FAIR_BYTES);
        for (Rank other : index.large().largestFirst()) {
            if (excess() <= 0 || other.bytes() <= kept) {
                break;
            }
            take(other.queue(), 0, Math.min(excess(), bytes(other.queue()) - kept));
        }
        if (exceedsFairShare()) {
            takeLaterNonces(excess());
        }
        return excess() <= 0;
    }

    /** Whether the sender would have so much that its fee displaces nothing. */
    boolean exceedsFairShare() {
        return bytes(own) > MempoolLimits.FAIR_BYTES;
    }

    /**
     * Makes the remaining room at the cost of the lowest fees.
     *
     * @return false if the offer pays too little, or depends on a transaction that would be evicted
     */
    boolean fitsByFee() {
        for (PooledTransaction lowest : index.byFee().descendingMap().values()) {
            if (excess() <= 0) {
                break;
            }
            if (!victims.contains(lowest)) {
                if (FeeRate.of(offered) <= lowest.feeRate()) {
                    return false;
                }
                take(lowest.queue(), lowest.nonce(), excess());
                if (!victims.contains(lowest)) {
                    break;
                }
            }
        }
        return excess() <= 0;
    }

    private void takeLaterNonces(long wantedBytes) {
        take(own, 0, wantedBytes);
    }

    private void takeQueued(SenderQueue queue, long wantedBytes) {
        take(queue, queue.pendingEnd(), wantedBytes);
    }

    /** Takes from a sender's highest nonce down to the given one. What the offer depends on stays. */
    private void take(SenderQueue queue, long lowestNonce, long wantedBytes) {
        long goal = growth - wantedBytes;
        PooledTransaction victim = wantedBytes <= 0 || queue.isEmpty() ? null : queue.last();
        while (victim != null
                && growth > goal
                && victim.nonce() >= lowestNonce
                && (queue != own || victim.nonce() > offered.nonce())) {
            add(victim);
            victim = queue.before(victim.nonce());
        }
    }

    private void grow(SenderQueue queue, long bytes) {
        growthBySender.merge(queue, bytes, Long::sum);
        growth += bytes;
    }

    private long excess() {
        return index.bytes() + growth - limits.maxBytes();
    }

    private long bytes(SenderQueue queue) {
        return queue.bytes() + growthBySender.getOrDefault(queue, 0L);
    }

    /** The plan for a queued offer touches only queued transactions, so all its growth counts here. */
    private long queuedExcess() {
        return Math.max(excess(), index.queued().totalBytes() + growth - limits.maxQueuedBytes());
    }

    private long queuedBytes(SenderQueue queue) {
        return queue.queuedBytes() + growthBySender.getOrDefault(queue, 0L);
    }
}
