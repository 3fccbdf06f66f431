package dev.rensa.node.chain.storage;

import org.jspecify.annotations.Nullable;

/**
 * The storage failed or is corrupt. This is a local failure and never a peer's fault. Nothing may be written
 * afterwards. The process should exit and restart from the data on disk.
 */
public final class StorageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StorageException(String message) {
        super(message);
    }

    public StorageException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
