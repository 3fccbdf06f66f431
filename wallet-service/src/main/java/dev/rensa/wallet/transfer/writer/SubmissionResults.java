package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.util.Objects;

/**
 * Records the responses of nodes to submitted transfers. A late response may concern a transaction that was replaced
 * meanwhile. It is ignored, because the replacement must still be submitted.
 */
public final class SubmissionResults {

    private final TransferWriter writer;

    public SubmissionResults(TransferWriter writer) {
        this.writer = writer;
    }

    /** Queues a report; it is durable some time later. */
    void record(TransactionBroadcaster.Report report) {
        var _ = writer.submit(report.network(), state -> {
            report.taken().forEach(transfer -> taken(state.journal(), transfer, report.nodes()));
            report.refused().forEach(refusal -> refused(state.journal(), refusal));
            state.journal().commit();
            return true;
        });
    }

    private static void taken(TransferJournal journal, Transfer delivered, int nodes) {
        Transfer current = journal.open().current(delivered.id());
        if (current == null || !isPresent(current, delivered)) {
            return;
        }
        if (current.state() == TransferState.SIGNED || current.reasonCode() != null) {
            journal.step(
                    current,
                    current.submitted(journal.now()),
                    "accepted by " + nodes + (nodes == 1 ? " node" : " nodes"));
        }
    }

    private static void refused(TransferJournal journal, TransactionBroadcaster.Refusal refusal) {
        Transfer current = journal.open().current(refusal.transfer().id());
        if (current == null || !isPresent(current, refusal.transfer())) {
            return;
        }
        // A node can refuse a transaction and still pass it on. A transfer therefore ends only when its nonce is used
        // or its deadline has passed.
        if (!Objects.equals(current.reasonCode(), refusal.code())) {
            // Recorded once per reason, not per attempt, so that the audit log does not grow while a node is full.
            journal.step(
                    current,
                    current.waiting(refusal.code(), refusal.detail(), journal.now()),
                    "every node refused it for now: " + refusal.code());
        }
    }

    private static boolean isPresent(Transfer current, Transfer delivered) {
        return current.state().isUnderWay() && Objects.equals(current.transaction(), delivered.transaction());
    }
}
