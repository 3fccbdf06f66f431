package dev.rensa.node.chain.state;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.SlotCache;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state at the head, with a cache of the recently used entries. Any thread reads. */
public final class StateStore implements StateReader {
    /** 65,536 entries, about 12 MB. Senders and miners tend to be used again soon. */
    private static final int CACHE_BITS = 16;

    private final ChainStorage storage;
    private final StateRoots roots;
    private final SlotCache<StateKey, StateEntry> cache = new SlotCache<>(CACHE_BITS);

    public StateStore(ChainStorage storage, StateRoots roots) {
        this.storage = storage;
        this.roots = roots;
    }

    @Override
    public StateEntry entry(StateKey key) {
        StateEntry cached = cache.get(key);
        return cached == null ? StoredEntries.get(storage, key) : cached;
    }

    /** Reads an entry and caches it. Writer thread only. */
    public StateEntry entryForWriter(StateKey key) {
        StateEntry entry = cache.get(key);
        if (entry == null) {
            entry = StoredEntries.get(storage, key);
            cache.put(key, entry);
        }
        return entry;
    }

    /** Reads the entries that are not cached all at once. */
    @Override
    public List<StateEntry> entries(List<StateKey> keys) {
        List<StateEntry> entries = new ArrayList<>(keys.size());
        List<byte[]> missingKeys = new ArrayList<>();
        BitSet missing = new BitSet(keys.size());
        for (StateKey key : keys) {
            StateEntry cached = cache.get(key);
            if (cached == null) {
                missing.set(entries.size());
                missingKeys.add(key.toBytes());
            }
            entries.add(cached == null ? key.absent() : cached);
        }
        List<byte @Nullable []> values = missing.isEmpty() ? List.of() : storage.getAll(Column.ACCOUNTS, missingKeys);
        for (int i = 0, at = missing.nextSetBit(0); at >= 0; i++, at = missing.nextSetBit(at + 1)) {
            byte[] value = values.get(i);
            if (value != null) {
                entries.set(at, StoredEntries.decode(missingKeys.get(i), value));
            }
        }
        return entries;
    }

    /** Adds changed entries to a batch, and returns their buckets. Call {@link #stored} once it is stored. */
    public BitSet stage(List<StateEntry> changed, StorageBatch batch) {
        StorageBatch rows = new StorageBatch();
        BitSet buckets = StoredEntries.stage(changed, rows);
        AssetIndex.stage(changed, rows);
        batch.addSorted(rows);
        roots.stageTouched(buckets, batch);
        return buckets;
    }

    public void stored(List<StateEntry> changed, BitSet buckets) {
        changed.forEach(entry -> cache.put(entry.stateKey(), entry));
        roots.touched(buckets);
    }

    /** All entries were replaced. */
    public void forget() {
        cache.clear();
    }
}
