package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.refund.RefundRows;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.Transition;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the steps of transfers with everything that belongs to them, in the caller's transaction. */
final class TransitionWriter {

    private static final String INSERT_EVENT =
            Sql.insert("transfer_event", "transfer_id, version, at, state, actor, cause, seq, untimed");

    private TransitionWriter() {}

    static void write(Sql sql, WalletDatabase database, List<Transition> transitions) throws SQLException {
        writeRows(sql, database, transitions);
        writeEvents(sql, transitions);
    }

    /** Everything except the events. */
    static void writeRows(Sql sql, WalletDatabase database, List<Transition> transitions) throws SQLException {
        List<TransferRows.Change> changes = TransferRows.changes(transitions);
        // Existing transfers are written first, because one may release a nonce that a new transfer uses.
        TransferUpdates.write(
                sql,
                database,
                changes.stream().filter(change -> !change.isNew()).toList());
        insert(
                sql,
                database,
                changes.stream().filter(TransferRows.Change::isNew).toList());
        for (Transition transition : transitions) {
            String approval = transition.approval();
            if (approval != null
                    && !JdbcApprovalStore.linkTransfer(
                            sql, approval, transition.after().id().value())) {
                throw new RequestTakenException();
            }
        }
        JdbcValidityStore.saveDefined(sql, changes);
        FormerTransactions.write(sql, transitions);
        for (TransferRows.Change change : changes) {
            RefundRows.follow(sql, database.listener(), change.after());
            database.listener().transferChanged(sql, change.after());
        }
        JdbcChainStore.deleteRecognised(sql, database.listener(), transitions);
    }

    static void writeEvents(Sql sql, List<Transition> transitions) throws SQLException {
        JdbcTransferFeed.append(sql, INSERT_EVENT, transitions, TransitionWriter::event);
    }

    private static void insert(Sql sql, WalletDatabase database, List<TransferRows.Change> changes)
            throws SQLException {
        try {
            sql.batch(TransferRows.INSERT, changes, change -> TransferRows.insertValues(change.after()));
        } catch (SQLException e) {
            if (database.dialect().isDuplicate(e)) {
                throw new RequestTakenException(e);
            }
            throw e;
        }
        OperationRows.insertTransfers(
                sql, changes.stream().map(TransferRows.Change::after).toList());
    }

    private static List<@Nullable Object> event(Transition transition, long sequence) {
        Transfer after = transition.after();
        return Sql.values(
                after.id().value(),
                after.version(),
                after.status().updatedAtMillis(),
                after.state().code(),
                transition.actor(),
                transition.cause(),
                sequence,
                1);
    }
}
