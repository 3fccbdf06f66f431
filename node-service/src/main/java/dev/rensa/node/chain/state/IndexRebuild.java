package dev.rensa.node.chain.state;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.state.StateEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the stored entries in small steps. An import does that at its end, because until then it replaces whole
 * ranges of entries without reading them.
 */
public final class IndexRebuild {

    private static final int ENTRIES_PER_STEP = 10_000;

    private final StorageReader storage;

    /** The first key that was not read yet; null at the end. */
    private byte @Nullable [] next = new byte[0];

    /** The entries must not change until the last step. */
    public IndexRebuild(StorageReader storage) {
        this.storage = storage;
    }

    /** Adds the rows of the next entries to a batch, and returns whether these were the last. */
    public boolean stageNext(StorageBatch batch) {
        if (next == null) {
            return true;
        }
        List<StateEntry> entries = new ArrayList<>();
        storage.scanWhile(Column.ACCOUNTS, next, null, (key, value) -> {
            entries.add(StoredEntries.decode(key, value));
            return entries.size() < ENTRIES_PER_STEP;
        });
        AssetIndex.stage(entries, batch);
        next = entries.size() < ENTRIES_PER_STEP
                ? null
                : Records.keyAfter(entries.getLast().stateKey());
        return next == null;
    }
}
