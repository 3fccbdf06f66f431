package dev.rensa.wallet.transfer;

import java.util.Objects;

/**
 * Enters into the ledger what nodes said of submitted transfers. An answer may come late: by then another transaction may stand
 * in for the one that it is about, with a higher fee or to cancel the transfer. Such an answer says nothing of the present
 * transaction, which must still be brought to the nodes.
 */
public final class Outcomes {

    private final TransferWriter desk;

    public Outcomes(TransferWriter desk) {
        this.desk = desk;
    }

    /** Queues a report; it is durable some time later. */
    public void enter(TransactionBroadcaster.Report report) {
        var _ = desk.with(report.network(), ledger -> {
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
                    current, current.submitted(ledger.now()), "taken by " + nodes + (nodes == 1 ? " node" : " nodes"));
        }
    }

    private static void refused(Ledger ledger, TransactionBroadcaster.Refusal refusal) {
        Transfer current = ledger.current(refusal.transfer().id());
        if (current == null || !isPresent(current, refusal.transfer())) {
            return;
        }
        if (refusal.forEver() && current.former().isEmpty()) {
            ledger.end(current, TransferState.FAILED, refusal.code(), refusal.detail());
        } else if (!Objects.equals(current.reasonCode(), refusal.code())) {
            // Once a reason, not once a try: the audit log must not grow while a node is full.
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
