package dev.rensa.node.mempool;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The waiting transactions of version 2 that pay only the minimum fee. An account without coins can send them, so fees
 * do not limit them. Together they get half of the mempool. When that is used up, queued ones make room first,
 * because they may never be mined. Then the sender with the most bytes does. Writer thread only.
 */
final class FreeShare {

    private static final class Holding {
        private final long sequence;
        private final TreeMap<Long, PooledTransaction> byNonce = new TreeMap<>();
        private long bytes;

        Holding(long sequence) {
            this.sequence = sequence;
        }

        /** The highest nonce first. */
        Collection<PooledTransaction> queued() {
            return byNonce.tailMap(pendingEnd(), true).descendingMap().values();
        }

        /** The highest nonce first. */
        Collection<PooledTransaction> pending() {
            return byNonce.headMap(pendingEnd(), false).descendingMap().values();
        }

        private long pendingEnd() {
            return byNonce.firstEntry().getValue().queue().pendingEnd();
        }
    }

    private final long maxBytes;
    private final Amount minimumFee;
    private final Map<PublicKey, Holding> bySender = new HashMap<>();
    private final TreeSet<Holding> bySize = new TreeSet<>(
            Comparator.<Holding>comparingLong(holding -> holding.bytes).thenComparingLong(holding -> holding.sequence));

    /** The holdings with queued transactions. The one that has had some for the longest time is the first. */
    private final Set<Holding> withQueued = new LinkedHashSet<>();

    private long bytes;

    FreeShare(MempoolLimits limits, Amount minimumFee) {
        this.maxBytes = limits.maxBytes() / 2;
        this.minimumFee = minimumFee;
    }

    boolean isFree(Transaction transaction) {
        return transaction instanceof AssetTransaction && !minimumFee.isLessThan(transaction.fee());
    }

    void add(PooledTransaction entry) {
        if (isFree(entry.transaction())) {
            Holding holding = bySender.computeIfAbsent(entry.queue().sender(), _ -> new Holding(entry.sequence()));
            holding.byNonce.put(entry.nonce(), entry);
            resize(holding, entry, entry.transaction().size());
        }
    }

    void remove(PooledTransaction entry) {
        if (isFree(entry.transaction())) {
            Holding holding = Objects.requireNonNull(bySender.get(entry.queue().sender()));
            holding.byNonce.remove(entry.nonce());
            resize(holding, entry, -entry.transaction().size());
        }
    }

    /** Call it when a sender's transactions have changed, or which of them are pending. */
    void settled(SenderQueue queue) {
        Holding holding = bySender.get(queue.sender());
        if (holding != null && holding.byNonce.lastKey() >= queue.pendingEnd()) {
            withQueued.add(holding);
        } else if (holding != null) {
            withQueued.remove(holding);
        }
    }

    private void resize(Holding holding, PooledTransaction entry, int change) {
        bySize.remove(holding);
        holding.bytes += change;
        bytes += change;
        if (holding.byNonce.isEmpty()) {
            bySender.remove(entry.queue().sender());
            withQueued.remove(holding);
        } else {
            bySize.add(holding);
        }
    }

    /**
     * The transactions that must leave for a free one. A pending offer takes queued ones of any other sender, and then
     * pending ones of the largest sender. A queued offer takes only queued ones of the largest sender. That sender gives
     * while it has more than the offer's sender would have. After them come the own ones with later nonces.
     *
     * @return empty if there are not enough
     */
    Optional<List<PooledTransaction>> makeRoom(
            Transaction offered, boolean isPending, @Nullable PooledTransaction replaced) {
        int freed = replaced != null && isFree(replaced.transaction())
                ? replaced.transaction().size()
                : 0;
        long excess = bytes - freed + offered.size() - maxBytes;
        List<PooledTransaction> victims = new ArrayList<>();
        Holding own = bySender.get(offered.sender());
        Holding largest = bySize.isEmpty() ? null : bySize.last();
        long lead = (largest == null ? 0 : largest.bytes) - offered.size() - (own == null ? 0 : own.bytes);
        for (Iterator<Holding> each = withQueued.iterator(); isPending && excess > 0 && each.hasNext(); ) {
            Holding other = each.next();
            long taken = other == own ? 0 : collect(other.queued(), excess, victims);
            excess -= taken;
            lead -= other == largest ? taken : 0;
        }
        if (excess > 0 && largest != null && largest != own) {
            excess -= collect(isPending ? largest.pending() : largest.queued(), Math.min(excess, lead), victims);
        }
        if (own != null) {
            excess -= collect(
                    own.byNonce.tailMap(offered.nonce(), false).descendingMap().values(), excess, victims);
        }
        return excess > 0 ? Optional.empty() : Optional.of(victims);
    }

    private static long collect(Iterable<PooledTransaction> from, long wantedBytes, List<PooledTransaction> victims) {
        long collected = 0;
        for (PooledTransaction entry : from) {
            if (collected >= wantedBytes) {
                break;
            }
            victims.add(entry);
            collected += entry.transaction().size();
        }
        return collected;
    }
}
