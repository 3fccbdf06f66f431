package dev.rensa.node.chain.storage;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads single rows as they will be once a growing batch is committed. The batch must delete no range. */
public final class StagedRows implements StorageReader {

    private final StorageReader stored;
    private final StorageBatch batch;
    private final Map<Row, StorageBatch.Change> staged = new HashMap<>();

    /** How many changes of the batch are in the map. */
    private int seen;

    private record Row(Column column, ByteBuffer key) {}

    public StagedRows(StorageReader stored, StorageBatch batch) {
        this.stored = stored;
        this.batch = batch;
    }

    @Override
    public byte @Nullable [] get(Column column, byte[] key) {
        for (; seen < batch.changes().size(); seen++) {
            StorageBatch.Change change = batch.changes().get(seen);
            staged.put(new Row(change.column(), ByteBuffer.wrap(change.key())), change);
        }
        StorageBatch.Change change = staged.get(new Row(column, ByteBuffer.wrap(key)));
        return change == null ? stored.get(column, key) : change.value();
    }

    @Override
    public void scanWhile(Column column, byte[] from, byte @Nullable [] until, Inspector inspector) {
        throw new UnsupportedOperationException("staged rows cannot be scanned");
    }
}
