package dev.rensa.bench.backup;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lengthens the history of a stopped wallet with copies of its packed payments. A copy has the segment of its original,
 * and lookup rows with ids, keys, memos and customers of its own. The commands treat segments as bytes, so a copy costs
 * them as much as a real payment. The API cannot show it.
 */
record CopiedHistory(Path database) {

    private static final List<String> TABLES =
            List.of("packed_segment", "packed_span", "packed_transfer", "packed_received");

    private static final int CUSTOMERS = 100_000;
    private static final long FIRST_MILLIS = 1_600_000_000_000L;

    /** Sorts before the real ids, which also begin with their time. */
    private static final String TRANSFER_ID =
            "unhex(printf('%012x', " + FIRST_MILLIS + " + 50 * n) || hex(randomblob(10)))";

    /** Ten payments share a block. The heights are negative, so the real chain need not contain them. */
    private static final String PLACE = "((n / 10 - 1000000000) << 24) + n % 10 + 1";

    /** Adds so many copies of all payments. The wallet must not be started on this database again. */
    void addCopies(int copies) {
        with(sql -> {
            for (String setting : List.of("journal_mode = OFF", "synchronous = OFF", "cache_size = -1000000")) {
                sql.execute("PRAGMA " + setting);
            }
            sql.execute("BEGIN");
            // A backup reads no index, and filling these would take longer than the measurement.
            for (String index : sql.query(
                    "SELECT name FROM sqlite_schema WHERE name GLOB 'packed_*_by_*'", row -> row.getString(1))) {
                sql.execute("DROP INDEX " + index);
            }
            for (String table : TABLES) {
                sql.execute("CREATE TEMP TABLE real_" + table + " AS SELECT * FROM " + table);
            }
            sql.execute("CREATE TEMP TABLE numbers AS WITH RECURSIVE up (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM up"
                    + " WHERE i < " + Math.max(copies, CUSTOMERS)
                    + ") SELECT random() AS one, random() AS other FROM up");
            copy(sql, copies);
            sql.execute("COMMIT");
            sql.execute("PRAGMA journal_mode = WAL");
            return true;
        });
    }

    private static void copy(Sql sql, int copies) throws SQLException {
        long segments = sql.number("SELECT MAX(id) FROM packed_segment");
        long spans = sql.number("SELECT MAX(span) + 1 FROM packed_span");
        long payments = sql.number("SELECT COUNT(*) FROM packed_transfer");
        String rounds = " FROM (SELECT rowid AS k FROM numbers WHERE rowid <= " + copies + ") CROSS JOIN ";
        String segment = "segment + k * " + segments;
        sql.execute("INSERT INTO packed_segment SELECT id + k * " + segments + ", kind, data" + rounds
                + "real_packed_segment");
        sql.execute(
                "INSERT INTO packed_span SELECT span - k * " + spans + ", " + segment + rounds + "real_packed_span");
        String numbered = " FROM (SELECT *, k * " + payments + " + original.rowid AS n" + rounds + "%s AS original)"
                + " CROSS JOIN numbers ON numbers.rowid = n * 7919 %% " + CUSTOMERS + " + 1";
        String shared = "network, asset, memo, place, segment";
        String values = "network, asset, random(), " + PLACE + ", " + segment;
        sql.execute(
                "INSERT INTO packed_transfer (" + shared + ", id, wallet, account, counterparty, nonce, request_key)"
                        + " SELECT " + values + ", " + TRANSFER_ID + ", one, other, counterparty, n / " + CUSTOMERS
                        + ", random()"
                        + numbered.formatted("real_packed_transfer"));
        sql.execute("INSERT INTO packed_received (" + shared + ", id, wallet, account, counterparty, block_at)"
                + " SELECT " + values + ", randomblob(16), wallet, account, other, " + FIRST_MILLIS + " + n / 10 * 500"
                + numbered.formatted("real_packed_received"));
    }

    /** Compares every value of the packed payments with another database. Returns the number of sent payments. */
    long requireSameIn(Path restored) {
        return with(sql -> {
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
            return sql.number("SELECT COUNT(*) FROM restored.packed_transfer");
        });
    }

    private <T> T with(Database.Call<T> call) {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database)) {
            return call.with(new Sql(connection));
        } catch (SQLException e) {
            throw new IllegalStateException("could not use " + database, e);
        }
    }
}
