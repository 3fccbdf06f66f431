package dev.rensa.node.mempool;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The mempool's indexes other than by sender. Changed by the writer thread; {@link #find}, {@link #byFee} and
 * {@link #byAge} may be read from any thread. Iteration is weakly consistent.
 */
final class PoolIndex {

    /** Senders in the order of a number of bytes. A sender with 0 bytes is not listed. */
    static final class Ranking {

        /** The sequence orders senders with equal bytes. */
        record Rank(SenderQueue queue, long bytes, long sequence) {}

        private final Map<SenderQueue, Rank> bySender = new HashMap<>();
        private final NavigableSet<Rank> ranks =
                new TreeSet<>(Comparator.comparingLong(Rank::bytes).reversed().thenComparingLong(Rank::sequence));
        private long totalBytes;
        private long nextSequence;

        void set(SenderQueue queue, long bytes) {
            Rank former = bySender.remove(queue);
            if (former != null) {
                ranks.remove(former);
                totalBytes -= former.bytes();
            }
            if (bytes > 0) {
                Rank rank = new Rank(queue, bytes, nextSequence++);
                bySender.put(queue, rank);
                ranks.add(rank);
                totalBytes += bytes;
            }
        }

        NavigableSet<Rank> largestFirst() {
            return ranks;
        }

        long totalBytes() {
            return totalBytes;
        }
    }

    private final ConcurrentMap<TransactionId, PooledTransaction> byId = new ConcurrentHashMap<>();
    private final ConcurrentSkipListMap<FeePosition, PooledTransaction> byFee = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<Long, PooledTransaction> byAge = new ConcurrentSkipListMap<>();

    /** Only transactions with an expiry height. */
    private final SortedMap<Long, Set<PooledTransaction>> byLastHeight = new TreeMap<>();

    /** Only transactions with a time as their deadline. */
    private final SortedMap<Long, Set<PooledTransaction>> byLastMillis = new TreeMap<>();

    private final Ranking queued = new Ranking();
    private final Ranking large = new Ranking();
    private final FreeShare freeShare;

    private long bytes;
    private long changes;

    PoolIndex(FreeShare freeShare) {
        this.freeShare = freeShare;
    }

    FreeShare freeShare() {
        return freeShare;
    }

    /** The senders by their queued bytes. */
    Ranking queued() {
        return queued;
    }

    /** The senders that have more than a fair share, by all their bytes. */
    Ranking large() {
        return large;
    }

    /** Call it when a sender's transactions have changed, or which of them are pending. */
    void settled(SenderQueue queue) {
        queued.set(queue, queue.queuedBytes());
        large.set(queue, queue.bytes() > MempoolLimits.FAIR_BYTES ? queue.bytes() : 0);
        freeShare.settled(queue);
    }

    /** The next transaction to evict, if pending ones have become queued and exceed a share. */
    @Nullable
    PooledTransaction queuedBeyond(MempoolLimits limits) {
        if (queued.totalBytes() <= limits.maxQueuedBytesPerSender()) {
            return null;
        }
        SenderQueue largest = queued.largestFirst().first().queue();
        return queued.totalBytes() > limits.maxQueuedBytes() || largest.queuedBytes() > limits.maxQueuedBytesPerSender()
                ? largest.last()
                : null;
    }

    @Nullable
    PooledTransaction find(TransactionId id) {
        return byId.get(id);
    }

    /** Highest fee first. */
    ConcurrentNavigableMap<FeePosition, PooledTransaction> byFee() {
        return byFee;
    }

    /** By sequence, the oldest first. */
    ConcurrentNavigableMap<Long, PooledTransaction> byAge() {
        return byAge;
    }

    int size() {
        return byId.size();
    }

    long bytes() {
        return bytes;
    }

    /** The number of additions and removals. */
    long changes() {
        return changes;
    }

    /** The lowest fee rate of a pending transaction; 0 if there is none. */
    long lowestPendingRate() {
        for (PooledTransaction entry : byFee.descendingMap().values()) {
            if (entry.isPending()) {
                return entry.feeRate();
            }
        }
        return 0;
    }

    void add(PooledTransaction entry) {
        byId.put(entry.transaction().id(), entry);
        byFee.put(entry, entry);
        byAge.put(entry.sequence(), entry);
        bytes += entry.transaction().size();
        changes++;
        freeShare.add(entry);
        long deadline = deadlineOf(entry);
        if (deadline != 0) {
            deadlinesLike(entry)
                    .computeIfAbsent(deadline, _ -> new LinkedHashSet<>())
                    .add(entry);
        }
    }

    void remove(PooledTransaction entry) {
        byId.remove(entry.transaction().id());
        byFee.remove(entry);
        byAge.remove(entry.sequence());
        bytes -= entry.transaction().size();
        changes++;
        freeShare.remove(entry);
        long deadline = deadlineOf(entry);
        if (deadline != 0) {
            deadlinesLike(entry).computeIfPresent(deadline, (_, entries) -> {
                entries.remove(entry);
                return entries.isEmpty() ? null : entries;
            });
        }
    }

    /** Removes them in the order of the indexes, so that each search finds its path in the processor's cache. */
    void removeAll(List<PooledTransaction> entries) {
        List<PooledTransaction> sorted = new ArrayList<>(entries);
        Collections.sort(sorted);
        sorted.forEach(this::remove);
    }

    private static long deadlineOf(PooledTransaction entry) {
        return switch (entry.transaction()) {
            case CoinTransaction coin -> coin.validUntil();
            case AssetTransaction assets -> assets.validUntilMillis();
        };
    }

    private SortedMap<Long, Set<PooledTransaction>> deadlinesLike(PooledTransaction entry) {
        return entry.transaction() instanceof CoinTransaction ? byLastHeight : byLastMillis;
    }

    /** Transactions that a block of this height and time may not contain any more. */
    List<PooledTransaction> expiredAt(long height, long timeMillis) {
        List<PooledTransaction> expired = new ArrayList<>();
        byLastHeight.headMap(height).values().forEach(expired::addAll);
        byLastMillis.headMap(timeMillis).values().forEach(expired::addAll);
        return expired;
    }

    /** Transactions that arrived before a time, oldest first. */
    List<PooledTransaction> olderThan(long arrivedMillis) {
        List<PooledTransaction> old = new ArrayList<>();
        for (PooledTransaction entry : byAge.values()) {
            if (entry.arrivedMillis() >= arrivedMillis) {
                break;
            }
            old.add(entry);
        }
        return old;
    }
}
