package dev.rensa.node.chain.storage;

/**
 * A point-in-time view of a storage, readable from any thread until it is closed. It keeps overwritten data on disk, so
 * few should be open. After the storage itself is closed, reading throws {@link StorageException} and closing does
 * nothing.
 */
public interface StorageSnapshot extends StorageReader, AutoCloseable {

    /** Releases the state. It must not be read during or after this call. */
    @Override
    void close();
}
