package dev.rensa.node.app.thread;

import dev.rensa.protocol.crypto.TransactionId;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Caches the ids of transactions whose signatures were recently verified. An id covers the signature, so the check can
 * be skipped when a transaction arrives both in a block and for the mempool. Each id maps to one slot, which keeps the
 * newest entry. Thread-safe and lock-free.
 */
final class VerifiedIds {

    /** 65,536 ids, about 3 MB: the transactions of a few seconds. */
    private static final int SLOTS = 1 << 16;

    private final AtomicReferenceArray<TransactionId> slots = new AtomicReferenceArray<>(SLOTS);

    void add(TransactionId id) {
        slots.setRelease(slot(id), id);
    }

    boolean contains(TransactionId id) {
        return id.equals(slots.getAcquire(slot(id)));
    }

    private static int slot(TransactionId id) {
        return (int) id.prefix() & (SLOTS - 1);
    }
}
