package dev.rensa.node.mempool;

import dev.rensa.protocol.transaction.Transaction;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A transaction in the mempool, with its position in the fee order. The last one is evicted first. Readable from any
 * thread.
 */
public final class PooledTransaction extends FeePosition {

    private final Transaction transaction;
    private final SenderQueue queue;
    private final long arrivedMillis;

    /** A copy, so that a search by nonce does not load the transaction. */
    private final long nonce;

    private boolean hasSucceeded;

    PooledTransaction(Transaction transaction, SenderQueue queue, long sequence, long arrivedMillis) {
        super(FeeRate.of(transaction), sequence);
        this.transaction = transaction;
        this.queue = queue;
        this.nonce = transaction.nonce();
        this.arrivedMillis = arrivedMillis;
    }

    public Transaction transaction() {
        return transaction;
    }

    /** When it was admitted, milliseconds since 1970-01-01 UTC. */
    public long arrivedMillis() {
        return arrivedMillis;
    }

    /** The fee rate, in mon per 1,024 bytes. */
    public long feePerKib() {
        return feeRate();
    }

    /** The fee rate of any transaction, in mon per 1,024 bytes. */
    public static long feePerKib(Transaction transaction) {
        return FeeRate.of(transaction);
    }

    /** Whether it is minable now. */
    public boolean isPending() {
        return transaction.nonce() < queue.view().pendingNextNonce();
    }

    /** The sender's lowest nonce that is not minable, which this one waits for; empty when it is pending. */
    public OptionalLong missingNonce() {
        long missing = queue.view().pendingNextNonce();
        return transaction.nonce() < missing ? OptionalLong.empty() : OptionalLong.of(missing);
    }

    /** What a queued one waits for: an earlier nonce, or funds for the transaction with that nonce. */
    public Optional<Waiting> waiting() {
        SenderView view = queue.view();
        long missing = view.pendingNextNonce();
        if (transaction.nonce() < missing) {
            return Optional.empty();
        }
        PooledTransaction uncovered = queue.get(missing);
        return Optional.of(new Waiting(
                missing,
                view.pendingBalance().mon(),
                uncovered == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(uncovered.transaction.cost().mon())));
    }

    /**
     * What a queued transaction waits for.
     *
     * @param nonce the sender's lowest nonce that is not minable
     * @param availableMon the balance after all pending transactions
     * @param neededMon amount and fee of the transaction with that nonce, which the balance does not cover; empty when
     *     there is no such transaction
     */
    public record Waiting(long nonce, long availableMon, OptionalLong neededMon) {}

    /** How many transactions of its sender must be mined before it. */
    long earlier() {
        return nonce - queue.view().account().nextNonce();
    }

    /** Whether it was ever applied successfully. Writer thread only. */
    boolean hasSucceeded() {
        return hasSucceeded;
    }

    void succeeded() {
        hasSucceeded = true;
    }

    SenderQueue queue() {
        return queue;
    }

    long nonce() {
        return nonce;
    }
}
