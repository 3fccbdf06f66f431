package dev.rensa.node.mempool;

import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state at the head after the first pending transactions of one sender. Other senders do not count, so their
 * transactions can leave without affecting this one. Valid until the head changes. Writer thread only.
 */
final class Projection {

    /** A waiting transaction that cannot be applied in its turn. */
    record Failure(PooledTransaction entry, Rejection rejection) {}

    private final SenderQueue queue;
    private final long revision;
    private final StateOverlay state;

    /** The lowest nonce that is not applied. */
    private long end;

    private int work;
    private @Nullable Failure failure;

    Projection(SenderQueue queue, StateReader head) {
        this.queue = queue;
        this.revision = queue.revision();
        this.state = new StateOverlay(head);
        this.end = queue.account().nextNonce();
    }

    /** Applies a transaction as a block would, and says why that fails. */
    static Optional<Rejection> apply(Transaction transaction, BlockContext context, StateOverlay state) {
        // R-T6: the state transition leaves deadlines to its callers. Heights are checked whenever the head changes.
        if (transaction instanceof AssetTransaction assets && assets.isExpiredAt(0, context.timeMillis())) {
            return Optional.of(AdmissionRules.expired(assets, context));
        }
        return StateTransition.apply(transaction, context, state) instanceof ExecutionResult.Rejected(Rejection why)
                ? Optional.of(why)
                : Optional.empty();
    }

    /** Whether it can be continued up to a nonce. */
    boolean leadsTo(long nonce) {
        return revision == queue.revision() && end <= nonce;
    }

    /**
     * Applies the pending transactions below a nonce. It stops at a failure, at the limit, and after one block's work.
     *
     * @return the work that it did
     */
    int advance(long nonce, int maxWork, BlockContext context) {
        int before = work;
        while (failure == null && end < nonce && work - before < maxWork && work < Workload.OF_A_BLOCK) {
            PooledTransaction next = Objects.requireNonNull(queue.get(end));
            Optional<Rejection> broken = apply(next.transaction(), context, state);
            work += Workload.spent(next.transaction(), broken);
            if (broken.isPresent()) {
                failure = new Failure(next, broken.get());
            } else {
                next.succeeded();
                end++;
            }
        }
        return work - before;
    }

    long end() {
        return end;
    }

    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    StateReader state() {
        return state;
    }
}
