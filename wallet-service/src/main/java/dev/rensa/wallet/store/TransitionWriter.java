package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.EventLog;
import dev.rensa.wallet.store.record.LogEntry;
import dev.rensa.wallet.store.record.StepFacts;
import dev.rensa.wallet.store.record.StoredTransfer;
import dev.rensa.wallet.store.record.TransferChange;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.record.TransferUpdates;
import dev.rensa.wallet.store.refund.RefundRows;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transition;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Writes the steps of transfers with everything that belongs to them, in the caller's transaction. */
final class TransitionWriter {

    private TransitionWriter() {}

    static void write(Sql sql, WalletDatabase database, List<Transition> transitions) throws SQLException {
        writeRows(sql, database, transitions);
        EventLog.append(sql, events(transitions));
    }

    /** Everything except the events. */
    static void writeRows(Sql sql, WalletDatabase database, List<Transition> transitions) throws SQLException {
        JdbcRefusalStore.requireUnrefused(
                sql,
                database,
                transitions.stream()
                        .map(Transition::attempt)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
        List<TransferChange> changes = TransferChange.of(transitions);
        // Existing transfers are written first, because one may release a nonce that a new transfer uses.
        new TransferUpdates(sql, database.dialect(), database.listener())
                .write(changes.stream().filter(change -> !change.isNew()).toList());
        insert(sql, database, changes.stream().filter(TransferChange::isNew).toList());
        StepFacts.writeReasons(sql, database.dialect(), transitions);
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
        for (TransferChange change : changes) {
            RefundRows.follow(sql, database.listener(), change.after());
            database.listener().transferChanged(sql, change.after());
        }
        JdbcChainStore.deleteRecognised(sql, database.listener(), transitions);
    }

    static List<LogEntry.Sent> events(List<Transition> transitions) {
        return transitions.stream().map(LogEntry.Sent::of).toList();
    }

    private static void insert(Sql sql, WalletDatabase database, List<TransferChange> changes) throws SQLException {
        try {
            TransferRows.insert(
                    sql,
                    changes.stream()
                            .map(change -> new StoredTransfer(change.after(), change.steps()))
                            .toList());
        } catch (SQLException e) {
            if (database.dialect().isDuplicate(e)) {
                throw new RequestTakenException(e);
            }
            throw e;
        }
    }
}
