package dev.rensa.node.chain.storage;

import java.util.function.Function;

/**
 * The storage of a chain: sorted tables of bytes with atomic batches. One thread writes; any thread reads. Every method
 * throws {@link StorageException} when the storage fails.
 */
public interface ChainStorage extends StorageReader, AutoCloseable {

    /** Stores all changes atomically. A reader sees the state either before or after them, even after a crash. */
    void commit(StorageBatch batch);

    /** Blocks until all earlier commits would survive a power loss, if the storage was opened with syncing. */
    void sync();

    /** Begins to give the space of deleted blocks back to the file system, and returns at once. */
    default void reclaim() {}

    /** Reads several values from the same state, regardless of concurrent commits. */
    <T> T read(Function<StorageReader, T> reading);

    /** A snapshot of the current state, for later use elsewhere. The caller must close it. */
    StorageSnapshot snapshot();

    @Override
    void close();
}
