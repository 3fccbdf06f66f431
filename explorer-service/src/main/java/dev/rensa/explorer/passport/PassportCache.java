package dev.rensa.explorer.passport;

import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.NodeView.Report;
import dev.rensa.explorer.observe.ObservationListener;
import dev.rensa.protocol.api.NodeEvent.TransactionChanged;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.limit.BoundedMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * The stamps of the transactions that nodes reported last, in memory. Guarded by its own lock: many nodes stamp, each
 * on its own thread.
 */
public final class PassportCache implements ObservationListener {

    /** Maximum stamps per transaction: ten for each of 25 nodes. More stamps indicate flapping nodes. */
    static final int MAX_STAMPS = 250;

    /** Longest text of a field; a node's own are hashes and codes. */
    private static final int MAX_FIELD_CHARACTERS = 64;

    /**
     * Maximum number of unsaved stamps. They wait for a slow or unavailable database, or for a standby explorer to take
     * over. Further stamps stay only in memory, because a network can produce more than a database can store.
     */
    static final int MAX_UNWRITTEN = 20_000;

    /** Transactions that one search compares. */
    private static final int MAX_SEARCHED = 20_000;

    private final Deque<Entry> unwritten = new ArrayDeque<>();
    private final SequencedMap<TransactionId, List<TransactionObservation>> passports;

    /** A stamp with its transaction. */
    public record Entry(TransactionId id, TransactionObservation stamp) {}

    /**
     * Creates an empty cache.
     *
     * @param maxTransactions how many are kept; the oldest are evicted
     */
    public PassportCache(int maxTransactions) {
        this.passports = BoundedMap.fifo(maxTransactions);
    }

    @Override
    public void transactionChanged(NodeView node, TransactionChanged event) {
        Report report = node.reported();
        if (report == null || !isValid(event)) {
            return;
        }
        TransactionObservation stamp = new TransactionObservation(
                report.status().nodeKey(),
                report.status().name(),
                event.timeMillis() - node.clockOffsetMillis(),
                event.state(),
                event.code(),
                event.successor(),
                event.block());
        TransactionId id = TransactionId.fromHex(event.id());
        synchronized (this) {
            List<TransactionObservation> stamps = passports.computeIfAbsent(id, _ -> new ArrayList<>(4));
            if (stamps.size() < MAX_STAMPS) {
                stamps.add(stamp);
                if (unwritten.size() < MAX_UNWRITTEN) {
                    unwritten.addLast(new Entry(id, stamp));
                }
            }
        }
    }

    /** A transaction's stamps, oldest first; empty if no node that was followed reported it. */
    public List<TransactionObservation> stamps(TransactionId id) {
        List<TransactionObservation> stamps;
        synchronized (this) {
            stamps = new ArrayList<>(passports.getOrDefault(id, List.of()));
        }
        stamps.sort((one, other) -> Long.compare(one.timeMillis(), other.timeMillis()));
        return List.copyOf(stamps);
    }

    /** Returns the oldest unsaved stamps. */
    public synchronized List<Entry> unwritten(int limit) {
        return unwritten.stream().limit(limit).toList();
    }

    /** Removes the oldest stamps from the write queue. */
    public synchronized void dropUnwritten(int count) {
        for (int i = 0; i < count; i++) {
            unwritten.removeFirst();
        }
    }

    /** Removes the matching stamps from the write queue. */
    public synchronized void dropUnwritten(Predicate<Entry> which) {
        unwritten.removeIf(which);
    }

    /**
     * Removes stamps older than a time from the write queue. Also removes the oldest ones until half of the queue is
     * free for new stamps.
     *
     * @param millis since 1970-01-01 UTC
     */
    public synchronized void holdUnwritten(long millis) {
        unwritten.removeIf(entry -> entry.stamp().timeMillis() < millis);
        while (unwritten.size() > MAX_UNWRITTEN / 2) {
            unwritten.removeFirst();
        }
    }

    /** The ids of the newest transactions with stamps. */
    public synchronized List<TransactionId> newestIds() {
        return passports.sequencedKeySet().reversed().stream()
                .limit(MAX_SEARCHED)
                .toList();
    }

    /** How many transactions have stamps. */
    public synchronized int size() {
        return passports.size();
    }

    private static boolean isValid(TransactionChanged event) {
        return event.id() != null
                && event.id().matches("[0-9a-f]{64}")
                && event.state() != null
                && isShort(event.state())
                && (event.code() == null || isShort(event.code()))
                && (event.successor() == null || isShort(event.successor()))
                && (event.block() == null || isShort(event.block()));
    }

    private static boolean isShort(String text) {
        return text.length() <= MAX_FIELD_CHARACTERS;
    }
}
