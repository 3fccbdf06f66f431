package dev.rensa.node.mempool;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;

/** Receives mempool events on the writer thread. It must not call back into the mempool. */
public interface MempoolListener {

    /**
     * A transaction was accepted.
     *
     * @param pending whether it is minable now
     */
    void admitted(Transaction transaction, boolean pending);

    /** A transaction was undone and waits again. By default it counts as admitted. */
    default void returned(Transaction transaction, boolean pending) {
        admitted(transaction, pending);
    }

    /** A queued transaction became minable. */
    default void promoted(Transaction transaction) {}

    /** A transaction left, and not because it was mined. */
    void evicted(Transaction transaction, RejectionReason reason);

    /** A transaction was replaced by another with the same nonce. By default it counts as evicted. */
    default void replaced(Transaction transaction, Transaction by) {
        evicted(transaction, RejectionReason.REPLACED);
    }
}
