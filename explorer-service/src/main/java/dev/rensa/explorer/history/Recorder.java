package dev.rensa.explorer.history;

import dev.rensa.explorer.passport.PassportCache;
import dev.rensa.explorer.passport.TransactionObservation;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.explorer.tree.TreeSnapshot;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Buffers observations and stores them periodically. Collecting never waits for the database. During an outage, data is
 * buffered up to a limit. A standby explorer also keeps the last minute, which may be missing when it takes over from a
 * failed writer.
 */
public final class Recorder {

    /** Buffer size, enough for minutes of heads from fifty nodes. New events are dropped when it is full. */
    static final int MAX_WAITING = 20_000;

    /** Events and stamps that one write takes: some megabytes, a fraction of a second. */
    private static final int MAX_WRITE = 5_000;

    /** How long a standby explorer keeps observations. It exceeds any reasonable lease. */
    static final long OVERLAP_MILLIS = 60_000;

    /** Maximum rounds per write, enough for the buffer and a batch with an unknown outcome. */
    private static final int MAX_ROUNDS = 1 + MAX_WAITING / MAX_WRITE;

    /** Maximum time that one cleanup may delay writes. */
    private static final long CLEANUP_MILLIS = 2_000;

    private final HistoryStore store;
    private final Supplier<Optional<BlockHash>> network;
    private final Supplier<TreeSnapshot> tree;
    private final PassportCache passports;
    private final LongSupplier clock;
    private final Limits limits;

    /** Guarded by itself. */
    private final Deque<PublishedEvent> events = new ArrayDeque<>();

    /** Blocks with unsaved changes. Guarded by {@link #events}. */
    private final Set<BlockHash> blocks = new LinkedHashSet<>();

    /** The store's term in which this explorer wrote last; none at first. Touched by the writing thread alone. */
    private OptionalLong writtenTerm = OptionalLong.empty();

    /** A batch whose write failed or was not confirmed. Owned by the writing thread. */
    private @Nullable HistoryBatch unconfirmed;

    private @Nullable BlockHash collectedFor;

    /**
     * How much is kept.
     *
     * @param millis nothing older
     * @param rows most rows of each kind
     */
    public record Limits(long millis, long rows) {}

    /** Creates an empty recorder; {@code clock} gives milliseconds since 1970-01-01 UTC. */
    public Recorder(
            HistoryStore store,
            Supplier<Optional<BlockHash>> network,
            Supplier<TreeSnapshot> tree,
            PassportCache passports,
            LongSupplier clock,
            Limits limits) {
        this.store = store;
        this.network = network;
        this.tree = tree;
        this.passports = passports;
        this.clock = clock;
        this.limits = limits;
    }

    /** Records an event that was published. */
    public void published(String name, String json) {
        long now = clock.getAsLong();
        synchronized (events) {
            if (events.size() < MAX_WAITING) {
                events.addLast(new PublishedEvent(0, now, name, json));
            }
        }
    }

    /** Records that a block was seen, or seen by one more node. */
    public void seen(BlockHash block) {
        synchronized (events) {
            blocks.add(block);
        }
    }

    /** Writes buffered data, with stamps limited to the budget of one second. Call from one thread at a time. */
    public void write() {
        write(1);
    }

    /** Writes all buffered data at shutdown. Call from one thread at a time. */
    public void writeAll() {
        write(MAX_ROUNDS);
    }

    private void write(int roundsWithStamps) {
        BlockHash now = network.get().orElse(null);
        if (now == null) {
            return;
        }
        if (!now.equals(collectedFor)) {
            if (collectedFor != null) {
                clearBuffers();
            }
            collectedFor = now;
            writtenTerm = OptionalLong.empty();
        }
        if (!store.mayWrite()) {
            trimAsStandby();
            return;
        }
        OptionalLong term = OptionalLong.of(store.term());
        if (!term.equals(writtenTerm)) {
            withdrawBatch();
            dropStored(now);
            writtenTerm = term;
        }
        for (int round = 0; round < MAX_ROUNDS; round++) {
            HistoryBatch again = unconfirmed;
            HistoryBatch batch = again != null ? again : take(now, round < roundsWithStamps ? MAX_WRITE : 0);
            if (batch.isEmpty() || !keep(batch, term.getAsLong()) || (again == null && !isFull(batch))) {
                return;
            }
        }
    }

    private static boolean isFull(HistoryBatch batch) {
        return batch.events().size() == MAX_WRITE || batch.stampCount() == MAX_WRITE;
    }

    /** Deletes the rows beyond the retention limits that writes have not deleted. */
    public void forget() {
        if (!store.mayWrite()) {
            return;
        }
        long until = clock.getAsLong() + CLEANUP_MILLIS;
        int gone;
        do {
            gone = store.forget(bounds());
        } while (gone > 0 && clock.getAsLong() < until);
    }

    private Bounds bounds() {
        return new Bounds(clock.getAsLong() - limits.millis(), limits.rows());
    }

    private HistoryBatch take(BlockHash now, int mostStamps) {
        TreeSnapshot snapshot = tree.get();
        Map<TransactionId, List<TransactionObservation>> stamps = new LinkedHashMap<>();
        passports
                .unwritten(mostStamps)
                .forEach(entry -> stamps.computeIfAbsent(entry.id(), _ -> new ArrayList<>())
                        .add(entry.stamp()));
        synchronized (events) {
            List<TreeBlock> seen = blocks.stream()
                    .flatMap(hash -> snapshot.block(hash).stream())
                    .toList();
            blocks.clear();
            return new HistoryBatch(
                    UUID.randomUUID().toString(),
                    now,
                    clock.getAsLong(),
                    events.stream().limit(MAX_WRITE).toList(),
                    seen,
                    stamps);
        }
    }

    /** Unsaved data stays buffered. A failed write may have been committed, so the same batch is retried. */
    private boolean keep(HistoryBatch batch, long term) {
        unconfirmed = batch;
        boolean kept = store.keep(batch, bounds(), term);
        if (!kept) {
            withdrawBatch();
            return false;
        }
        unconfirmed = null;
        synchronized (events) {
            for (int i = 0; i < batch.events().size(); i++) {
                events.removeFirst();
            }
        }
        passports.dropUnwritten(batch.stampCount());
        return true;
    }

    /** Only if another explorer is certainly the writer. Otherwise unsaved data would be lost. */
    private void trimAsStandby() {
        long held = clock.getAsLong() - OVERLAP_MILLIS;
        withdrawBatch();
        dropBefore(held);
        passports.holdUnwritten(held);
    }

    /**
     * Withdraws a batch that was not stored, or that another explorer's write invalidated. Its events and stamps stay
     * buffered.
     */
    private void withdrawBatch() {
        HistoryBatch batch = unconfirmed;
        unconfirmed = null;
        if (batch != null) {
            synchronized (events) {
                batch.blocks().forEach(block -> blocks.add(block.hash()));
            }
        }
    }

    /** Skips data that the previous writer already stored, possibly with a slightly earlier time. */
    private void dropStored(BlockHash now) {
        long newest = store.newestMillis(now);
        Map<String, String> stored = new HashMap<>();
        for (PublishedEvent kept : store.events(now, newest - OVERLAP_MILLIS, newest, 0, MAX_WAITING)) {
            EventKey key = EventKey.of(kept);
            stored.put(key.subject(), key.what());
        }
        dropStoredStamps(newest - OVERLAP_MILLIS);
        dropBefore(newest + 1);
        synchronized (events) {
            events.removeIf(event -> {
                EventKey key = EventKey.of(event);
                boolean again = key.what().equals(stored.get(key.subject()));
                if (!again) {
                    stored.remove(key.subject());
                }
                return again;
            });
        }
    }

    /** The previous writer was responsible for older entries, so they are not looked up in the store. */
    private void dropStoredStamps(long held) {
        if (held > 0) {
            passports.dropUnwritten(entry -> entry.stamp().timeMillis() < held);
        }
        if (passports.unwritten(1).isEmpty()) {
            return;
        }
        Map<TransactionId, List<TransactionObservation>> kept = store.newestStamps(MAX_WAITING);
        passports.dropUnwritten(
                entry -> kept.getOrDefault(entry.id(), List.of()).stream().anyMatch(entry.stamp()::isSameAs));
    }

    private void dropBefore(long millis) {
        Set<BlockHash> held = new LinkedHashSet<>();
        tree.get().blocks().forEach(block -> held.add(block.hash()));
        synchronized (events) {
            while (!events.isEmpty() && events.getFirst().timeMillis() < millis) {
                events.removeFirst();
            }
            blocks.retainAll(held);
        }
    }

    /** Observations of another network do not belong in this network's history. */
    private void clearBuffers() {
        unconfirmed = null;
        synchronized (events) {
            events.clear();
            blocks.clear();
        }
        passports.dropUnwritten(passports.unwritten(Integer.MAX_VALUE).size());
    }
}
