package dev.rensa.wallet.transfer;

import java.util.Objects;

/**
 * Records the responses of nodes to submitted transfers. A late response may concern a transaction that was replaced
 * meanwhile. It is ignored, because the replacement must still be submitted.
 */
public final class Outcomes {

    private final TransferWriter writer;

    public Outcomes(TransferWriter writer) {
        this.writer = writer;
    }

    /** Queues a report; it is durable some time later. */
    public void enter(TransactionBroadcaster.Report report) {
        var _ = writer.with(report.network(), ledger -> {
            report.taken().forEach(transfer -> taken(ledger, transfer, report.nodes()));
            report.refused().forEach(refusal -> refused(ledger, refusal));
            ledger.commit();
            return true;
        });
    }

    private static void taken(Ledger ledger, Transfer delivered, int nodes) {
        Transfer current = ledger.current(delivered.id());
        if (current == null || !isPresent(current, delivered)) {
            return;
        }
        if (current.state() == TransferState.SIGNED || current.reasonCode() != null) {
            ledger.step(
                    current,
                    current.submitted(ledger.now()),
                    "accepted by " + nodes + (nodes == 1 ? " node" : " nodes"));
        }
    }

    private static void refused(Ledger ledger, TransactionBroadcaster.Refusal refusal) {
        Transfer current = ledger.current(refusal.transfer().id());
        if (current == null || !isPresent(current, refusal.transfer())) {
            return;
        }
        if (refusal.permanent() && current.former().isEmpty()) {
            ledger.end(current, TransferState.FAILED, refusal.code(), refusal.detail());
        } else if (!Objects.equals(current.reasonCode(), refusal.code())) {
            // Recorded once per reason, not per attempt, so that the audit log does not grow while a node is full.
            ledger.step(
                    current,
                    current.waiting(refusal.code(), refusal.detail(), ledger.now()),
                    "every node refused it for now: " + refusal.code());
        }
    }

    private static boolean isPresent(Transfer current, Transfer delivered) {
        return current.state().isUnderWay() && Objects.equals(current.transaction(), delivered.transaction());
    }
}
