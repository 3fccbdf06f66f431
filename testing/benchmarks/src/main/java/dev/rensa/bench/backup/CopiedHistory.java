package dev.rensa.bench.backup;

import dev.rensa.bench.database.ServiceTables;
import dev.rensa.service.database.Sql;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Lengthens the history of a stopped wallet with copies of its payments and events. A copy has its own id, key and place,
 * and the compressed record of its original. The commands treat records as bytes, so a copy costs them as much as a real
 * payment.
 */
record CopiedHistory(Path database) {

    private static final List<String> TABLES = List.of("sent", "received", "event_log");

    private static final long FIRST_MILLIS = 1_600_000_000_000L;

    /** Sorts before the real ids, which also begin with their time. */
    private static final String TRANSFER_ID =
            "unhex(printf('%012x', " + FIRST_MILLIS + " + 50 * n) || hex(randomblob(10)))";

    /** Ten payments share a block. The heights are negative, so the real chain need not contain them. */
    private static final String HEIGHT = "n / 10 - 1000000000";

    /** Adds so many copies of all payments. The wallet must not be started on this database again. */
    void addCopies(int copies) {
        new ServiceTables("jdbc:sqlite:" + database).with(sql -> {
            for (String setting : List.of("journal_mode = OFF", "synchronous = OFF", "cache_size = -1000000")) {
                sql.execute("PRAGMA " + setting);
            }
            sql.execute("BEGIN");
            // A backup reads no index, and filling these would take longer than the measurement.
            for (String index : sql.query(
                    "SELECT name FROM sqlite_schema WHERE name GLOB '*_by_*' AND tbl_name IN ('sent', 'received')",
                    row -> row.getString(1))) {
                sql.execute("DROP INDEX " + index);
            }
            sql.execute("CREATE TEMP TABLE rounds AS WITH RECURSIVE up (k) AS (SELECT 0 UNION ALL SELECT k + 1 FROM up"
                    + " WHERE k < " + copies + ") SELECT k FROM up WHERE k > 0");
            String earlier = " - k * " + sql.number("SELECT last FROM event_counter");
            copy(
                    sql,
                    "sent",
                    Map.of(
                            "id",
                            TRANSFER_ID,
                            "height",
                            HEIGHT,
                            "nonce",
                            "-n",
                            "idempotency_key",
                            "hex(randomblob(18))"));
            copy(sql, "received", Map.of("id", "randomblob(32)", "height", HEIGHT, "position", "n % 10"));
            copy(sql, "event_log", Map.of("first_seq", "first_seq" + earlier, "last_seq", "last_seq" + earlier));
            sql.execute("COMMIT");
            sql.execute("PRAGMA journal_mode = WAL");
            return true;
        });
    }

    /** Takes expressions for the columns that differ. In them {@code k} counts the rounds, and {@code n} the rows. */
    private static void copy(Sql sql, String table, Map<String, String> changed) throws SQLException {
        sql.execute("CREATE TEMP TABLE real_" + table + " AS SELECT * FROM " + table);
        String values = sql.columns(table).stream()
                .map(column -> changed.getOrDefault(column, column))
                .collect(Collectors.joining(", "));
        long rows = sql.number("SELECT COUNT(*) FROM " + table);
        sql.execute("INSERT INTO " + table + " SELECT " + values + " FROM (SELECT *, k * " + rows
                + " + original.rowid AS n FROM rounds CROSS JOIN real_" + table + " AS original)");
    }

    /** Compares every value of the payments and events with another database. Returns the number of sent payments. */
    long requireSameIn(Path restored) {
        return new ServiceTables("jdbc:sqlite:" + database).with(sql -> {
            sql.update("ATTACH ? AS restored", restored.toString());
            for (String table : TABLES) {
                String same = sql.columns(table).stream()
                        .map(column -> " AND a." + column + " IS b." + column)
                        .collect(Collectors.joining());
                long missing = sql.number("SELECT COUNT(*) FROM main." + table + " AS a LEFT JOIN restored." + table
                        + " AS b ON a.rowid = b.rowid" + same + " WHERE b.rowid IS NULL");
                if (missing > 0) {
                    throw new IllegalStateException(missing + " rows of " + table + " were not restored");
                }
            }
            return sql.number("SELECT COUNT(*) FROM restored.sent");
        });
    }
}
