package dev.rensa.node.mempool;

import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The effects of admitting a transaction, computed before anything changes. */
sealed interface AdmissionPlan {

    record Refuse(Rejection rejection) implements AdmissionPlan {}

    /**
     * It can be accepted.
     *
     * @param queue its sender's, possibly a new one
     * @param replaced the transaction with the same nonce
     * @param victims the transactions evicted to make room
     * @param beyondSenderLimit the victim that is evicted because of the per-sender limit
     * @param outcome of applying it after its sender's earlier transactions
     */
    record Take(
            SenderQueue queue,
            @Nullable PooledTransaction replaced,
            List<PooledTransaction> victims,
            @Nullable PooledTransaction beyondSenderLimit,
            Projections.Outcome outcome)
            implements AdmissionPlan {}
}
