package dev.rensa.node.mempool;

import dev.rensa.node.mempool.Projections.Outcome;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;

/**
 * The result of a dry run.
 *
 * @param admission the answer it would get
 * @param replaces the transaction whose nonce it would take
 * @param evicts those that would leave to make room for it
 */
public record Trial(Admission admission, Optional<TransactionId> replaces, List<TransactionId> evicts) {

    /** A trial of a transaction that would change nothing. */
    public static Trial of(Admission admission) {
        return new Trial(admission, Optional.empty(), List.of());
    }

    /** The trial of a transaction that would be accepted. It is not called minable unless it was applied. */
    static Trial of(Transaction transaction, AdmissionPlan.Take plan) {
        if (plan.outcome() instanceof Outcome.TooMuchWork) {
            return of(new Admission.Refused(new Rejection(
                    RejectionReason.NOT_READY,
                    "too many operations are waiting for this node to try these now: try again after the next block")));
        }
        // The plan has verified the funds, so only an earlier nonce can be missing.
        long missing = plan.outcome() instanceof Outcome.Blocked(long nonce)
                ? nonce
                : plan.queue().pendingEnd();
        return new Trial(
                transaction.nonce() <= missing ? new Admission.Pending() : new Admission.Queued(missing),
                Optional.ofNullable(plan.replaced())
                        .map(entry -> entry.transaction().id()),
                plan.victims().stream().map(entry -> entry.transaction().id()).toList());
    }
}
