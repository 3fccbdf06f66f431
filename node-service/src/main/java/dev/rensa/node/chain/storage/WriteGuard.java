package dev.rensa.node.chain.storage;

import java.util.function.Supplier;

/**
 * Blocks all writes after a failed one. Memory and storage may then differ, so the storage must be reopened. Writer
 * thread only.
 */
public final class WriteGuard {
    private boolean failed;

    /**
     * Changes something.
     *
     * @throws StorageException if it fails, or a change before it did
     */
    public <T> T writing(Supplier<T> change) {
        if (failed) {
            throw new StorageException("the chain stopped writing after an earlier failure; restart the node");
        }
        boolean done = false;
        try {
            T result = change.get();
            done = true;
            return result;
        } finally {
            failed = !done;
        }
    }
}
