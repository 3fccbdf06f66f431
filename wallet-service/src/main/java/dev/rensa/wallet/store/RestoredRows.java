package dev.rensa.wallet.store;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.listener.StoreListener;
import dev.rensa.wallet.store.record.EventLog;
import dev.rensa.wallet.store.record.TransferChange;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.record.TransferUpdates;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.step.StepKind;
import java.sql.SQLException;
import java.util.List;

/** Marks what was open in a backup: transfers, each with a line in its audit log, and approvals. */
final class RestoredRows {

    private static final String HELD =
            StepKind.RESTORED.cause(" before it was signed. The original wallet may have paid it "
                    + "since, so it is held until it is found on the chain, released or cancelled");

    private static final String OPEN = StepKind.RESTORED.cause(": its state is being checked on the chain");

    private RestoredRows() {}

    static void mark(Sql sql, Dialect dialect, long nowMillis) throws SQLException {
        List<TransferId> open =
                sql.query("SELECT id FROM sent WHERE " + TransferRows.OPEN, row -> TransferRows.id(row.getBytes(1)));
        for (List<TransferId> ids : Sql.chunks(open.stream().sorted().toList())) {
            List<Transition> steps = sql.query(
                    TransferRows.SELECT + " WHERE id IN " + Sql.placeholders(ids.size()) + " ORDER BY id",
                    row -> step(TransferRows.read(row), nowMillis),
                    TransferRows.keys(ids));
            new TransferUpdates(sql, dialect, StoreListener.NONE).write(TransferChange.of(steps));
            EventLog.append(sql, TransitionWriter.events(steps));
        }
        // A signed transfer may have been reported as final since. It must not be cancelled for its age.
        sql.update(
                "UPDATE sent SET restored_seq = COALESCE(restored_seq, (SELECT last FROM event_counter)),"
                        + " expires_at = CASE WHEN state = 'requested' THEN expires_at ELSE ? END WHERE "
                        + TransferRows.OPEN,
                Order.Coins.NO_EXPIRY);
        sql.update("UPDATE event_counter SET epoch = ? WHERE id = 1", nowMillis);
        JdbcForgottenStore.beginRollback(sql);
        sql.update("UPDATE approval SET restored = 1 WHERE " + JdbcApprovalStore.OPEN);
    }

    /** An unsigned transfer releases its nonce, because the chain may have used the nonce since. */
    private static Transition step(Transfer transfer, long nowMillis) {
        boolean isSigned = transfer.transaction() != null;
        Transfer.Status status = new Transfer.Status(
                isSigned ? transfer.state() : TransferState.REQUESTED,
                transfer.version() + 1,
                nowMillis,
                isSigned ? transfer.status().reason() : new Transfer.Reason(Transfer.RESTORED, HELD),
                0);
        Transfer.Signing signing = isSigned
                ? transfer.signing()
                : new Transfer.Signing(null, null, List.of(), transfer.signing().obstacles());
        Transfer after =
                new Transfer(transfer.id(), transfer.payer(), transfer.request(), status, signing, transfer.minedIn());
        return new Transition(after, Transition.WALLET, isSigned ? OPEN : HELD, null);
    }
}
