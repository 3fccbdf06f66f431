package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.store.TransferRows.Change;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.postgresql.PGStatement;

/**
 * Updates existing transfers in the order of their changes. Consecutive transfers that take the same step, such as those
 * of one block, share a statement. Both databases prepare the conditions of all partial indexes again for each
 * statement, which costs more than changing a row.
 */
final class TransferUpdates {

    /** Well below the parameter limits of both databases. */
    private static final int MAX_TOGETHER = 500;

    /** Fewer changes are faster as a batch of single updates, which needs no planning. */
    private static final int MIN_TOGETHER = 4;

    private static final String UPDATE = "UPDATE transfer SET state = ?, version = ?, updated_at = ?, height = ?,"
            + " block = ?, reason_code = ?, reason = ?, chain = CASE WHEN ? = 1 THEN 0 ELSE chain END"
            + " WHERE version = ? AND id IN ";

    private TransferUpdates() {}

    static void write(Connection connection, Dialect dialect, List<Change> changes) throws SQLException {
        int written = 0;
        for (int start = 0; start < changes.size(); ) {
            int end = start + 1;
            while (end < Math.min(changes.size(), start + MAX_TOGETHER)
                    && isSameStep(changes.get(start), changes.get(end))) {
                end++;
            }
            if (end - start >= MIN_TOGETHER) {
                writeEach(connection, changes.subList(written, start));
                writeTogether(connection, dialect, changes.subList(start, end));
                written = end;
            }
            start = end;
        }
        writeEach(connection, changes.subList(written, changes.size()));
    }

    private static boolean isSameStep(Change first, Change other) {
        Transfer one = first.after();
        Transfer two = other.after();
        return first.keepsTransaction()
                && other.keepsTransaction()
                && first.firstVersion() == other.firstVersion()
                && one.state() == two.state()
                && one.version() == two.version()
                && one.updatedAtMillis() == two.updatedAtMillis()
                && Objects.equals(one.height(), two.height())
                && Objects.equals(one.block(), two.block())
                && Objects.equals(one.reasonCode(), two.reasonCode())
                && Objects.equals(one.reason(), two.reason());
    }

    private static void writeTogether(Connection connection, Dialect dialect, List<Change> changes)
            throws SQLException {
        Transfer after = changes.getFirst().after();
        BlockHash block = after.block();
        try (PreparedStatement update =
                connection.prepareStatement(UPDATE + "(?" + ", ?".repeat(changes.size() - 1) + ")")) {
            if (dialect == Dialect.POSTGRESQL) {
                // A plan that was stored while the table was small would go on reading the whole table.
                update.unwrap(PGStatement.class).setPrepareThreshold(0);
            }
            int index = 1;
            update.setString(index++, after.state().code());
            update.setInt(index++, after.version());
            update.setLong(index++, after.updatedAtMillis());
            NullableLong.set(update, index++, after.height());
            update.setString(index++, block == null ? null : block.toHex());
            update.setString(index++, after.reasonCode());
            update.setString(index++, after.reason());
            update.setInt(index++, after.state().isOpen() ? 1 : 0);
            update.setInt(index++, changes.getFirst().firstVersion() - 1);
            for (Change change : changes) {
                update.setString(index++, change.after().id().value());
            }
            requireCurrent(update.executeUpdate() == changes.size());
        }
    }

    private static void writeEach(Connection connection, List<Change> changes) throws SQLException {
        if (changes.isEmpty()) {
            return;
        }
        try (PreparedStatement update = connection.prepareStatement(TransferRows.UPDATE)) {
            for (Change change : changes) {
                TransferRows.setUpdate(update, change);
                update.addBatch();
            }
            requireCurrent(Arrays.stream(update.executeBatch()).noneMatch(changed -> changed == 0));
        }
    }

    private static void requireCurrent(boolean allChanged) throws SQLException {
        if (!allChanged) {
            throw new SQLException("a transfer was changed by another writer: nothing was written");
        }
    }
}
