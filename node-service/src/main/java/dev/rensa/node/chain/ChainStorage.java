package dev.rensa.node.chain;

import java.util.function.Function;

/**
 * The storage of a chain: sorted tables of bytes with atomic batches. One thread writes; any thread reads. Every method
 * throws {@link StorageException} when the storage fails.
 */
public interface ChainStorage extends StorageReader, AutoCloseable {

    /** Stores all changes atomically. A reader sees the state either before or after them, even after a crash. */
    void commit(StorageBatch batch);

    /** Returns once everything committed before outlasts a power loss too, if the storage was opened with syncing. */
    void sync();

    /** Reads several values from the same state, however much is committed meanwhile. */
    <T> T read(Function<StorageReader, T> reading);

    /** The present state, to be read later and elsewhere. It belongs to the caller, who must close it. */
    StorageSnapshot snapshot();

    @Override
    void close();
}
