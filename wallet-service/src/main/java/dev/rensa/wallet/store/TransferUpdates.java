package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.TransferRows.Change;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Updates existing transfers in the order of their changes. Consecutive transfers that take the same step, such as
 * those of one block, share a statement. Both databases prepare the conditions of all partial indexes again for each
 * statement, which costs more than changing a row.
 */
final class TransferUpdates {

    /** Fewer changes are faster as a batch of single updates, which needs no planning. */
    private static final int MIN_TOGETHER = 4;

    /**
     * Updates only the previous version, because a lost update would lose a payment. Open transfers always belong to
     * the current chain. The first attempt skips transfers that have ended.
     */
    private static final String GUARD = ", chain = CASE WHEN ? = 1 THEN 0 ELSE chain END WHERE version = ?"
            + " AND (? = 1 OR state NOT IN ('final', 'failed', 'replaced', 'expired')) AND id";

    private static final String UPDATE_ONE =
            update(TransferRows.PROGRESS_COLUMNS + ", " + TransferRows.SIGNING_COLUMNS) + " = ?";
    private static final String UPDATE_MANY = update(TransferRows.PROGRESS_COLUMNS) + " IN ";

    private TransferUpdates() {}

    private static String update(String columns) {
        return "UPDATE transfer SET " + columns.replace(",", " = ?,") + " = ?" + GUARD;
    }

    private static List<Object> guard(Change change, boolean alsoEnded) {
        return List.of(change.after().state().isOpen() ? 1 : 0, change.firstVersion() - 1, alsoEnded ? 1 : 0);
    }

    static void write(Sql sql, WalletDatabase database, List<Change> changes) throws SQLException {
        int written = 0;
        for (int start = 0; start < changes.size(); ) {
            int end = start + 1;
            while (end < Math.min(changes.size(), start + Sql.MAX_LIST)
                    && isSameStep(changes.get(start), changes.get(end))) {
                end++;
            }
            if (end - start >= MIN_TOGETHER) {
                writeEach(sql, database, changes.subList(written, start));
                writeTogether(sql, database, changes.subList(start, end));
                written = end;
            }
            start = end;
        }
        writeEach(sql, database, changes.subList(written, changes.size()));
    }

    private static boolean isSameStep(Change first, Change other) {
        Transfer one = first.after();
        Transfer two = other.after();
        return first.keepsTransaction()
                && other.keepsTransaction()
                && first.firstVersion() == other.firstVersion()
                && one.status().equals(two.status())
                && Objects.equals(one.minedIn(), two.minedIn());
    }

    private static void writeTogether(Sql sql, WalletDatabase database, List<Change> changes) throws SQLException {
        int changed = updateTogether(sql, changes, false);
        if (changed < changes.size()) {
            prepareEnded(sql, database, changes);
            changed += updateTogether(sql, changes, true);
        }
        requireCurrent(changed == changes.size());
    }

    private static void writeEach(Sql sql, WalletDatabase database, List<Change> changes) throws SQLException {
        List<Change> missed = updateEach(sql, changes, false);
        if (!missed.isEmpty()) {
            prepareEnded(sql, database, missed);
            requireCurrent(updateEach(sql, missed, true).isEmpty());
        }
    }

    /** A final transfer changes if the chain loses its block. By then it may be packed, and counted for a till. */
    private static void prepareEnded(Sql sql, WalletDatabase database, List<Change> changes) throws SQLException {
        List<String> ids =
                changes.stream().map(change -> change.after().id().value()).toList();
        SentPayments.unpack(sql, database.dialect(), ids);
        for (List<String> some : Sql.chunks(ids)) {
            database.listener()
                    .endedTransfersChange(
                            sql, "id IN " + Sql.placeholders(some.size()), some, AssetColumns::operations);
        }
    }

    private static int updateTogether(Sql sql, List<Change> changes, boolean alsoEnded) throws SQLException {
        Change first = changes.getFirst();
        // A plan that was stored while the table was small would go on reading the whole table.
        return sql.updateWithFreshPlan(
                UPDATE_MANY + Sql.placeholders(changes.size()),
                TransferRows.progress(first.after()),
                guard(first, alsoEnded),
                changes.stream().map(change -> change.after().id().value()).toList());
    }

    /** Returns the changes that found no row. */
    private static List<Change> updateEach(Sql sql, List<Change> changes, boolean alsoEnded) throws SQLException {
        int[] changed = sql.batch(
                UPDATE_ONE,
                changes,
                change -> Sql.values(
                        TransferRows.progress(change.after()),
                        TransferRows.signing(change.after()),
                        guard(change, alsoEnded),
                        change.after().id().value()));
        return IntStream.range(0, changed.length)
                .filter(index -> changed[index] == 0)
                .mapToObj(changes::get)
                .toList();
    }

    private static void requireCurrent(boolean allChanged) throws SQLException {
        if (!allChanged) {
            throw new SQLException("a transfer was changed by another writer: nothing was written");
        }
    }
}
