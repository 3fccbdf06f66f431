package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import java.util.List;

/** Shares unfinished work between replicas. A table has the column {@code due_at}, which is null when a row is done. */
public final class DueRows {

    /** Rows for one round. */
    private static final int MAX_CLAIMED = 2_000;

    private DueRows() {}

    /** Returns the ids of rows that are due, and postpones them, so that no other replica works on them meanwhile. */
    public static List<String> claim(Database database, String table, long nowMillis, long untilMillis) {
        return claim(database, table, "due_at", nowMillis, untilMillis);
    }

    /** The same by another column. */
    public static List<String> claim(Database database, String table, String column, long nowMillis, long untilMillis) {
        return claimAmong(database, table, column, "", nowMillis, untilMillis);
    }

    /** The same for the rows of one network. */
    public static List<String> claim(
            Database database, String table, BlockHash network, long nowMillis, long untilMillis) {
        // The concatenation keeps the database from using an index that begins with the network.
        String own = "network || '' = '" + network.toHex() + "' AND ";
        return claimAmong(database, table, "due_at", own, nowMillis, untilMillis);
    }

    /** Takes a condition that ends with {@code AND}, or an empty text. */
    public static List<String> claimAmong(
            Database database, String table, String column, String among, long nowMillis, long untilMillis) {
        String due = "SELECT id FROM " + table + " WHERE " + among + column + " <= ? ORDER BY " + column + " LIMIT ?";
        if (database.first(due, row -> row.getString(1), nowMillis, 1).isEmpty()) {
            return List.of();
        }
        String unlocked = due + (database.isShared() ? " FOR UPDATE SKIP LOCKED" : "");
        return database.writeAndGet(sql -> sql.query(
                "UPDATE " + table + " SET " + column + " = ? WHERE id IN (" + unlocked + ") RETURNING id",
                row -> row.getString(1),
                untilMillis,
                nowMillis,
                MAX_CLAIMED));
    }
}
