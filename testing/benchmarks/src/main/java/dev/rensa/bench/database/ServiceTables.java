package dev.rensa.bench.database;

import dev.rensa.network.cluster.Await;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Looks into the database of a running service.
 *
 * @param url for JDBC, with the user
 */
public record ServiceTables(String url) {
    private static final String SQLITE_SIZES =
            "SELECT tbl_name, SUM(pgsize) FROM dbstat JOIN sqlite_schema USING (name)" + " GROUP BY tbl_name";
    private static final String POSTGRESQL_SIZES =
            "SELECT relname, pg_total_relation_size(relid) FROM pg_stat_user_tables";

    /** Long enough to book a million payments. */
    private static final Duration BOUND = Duration.ofMinutes(30);

    /** Each question opens a connection. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    public void execute(String statement) {
        with(sql -> {
            sql.execute(statement);
            return true;
        });
    }

    /** The first value of a query; 0 without a row. */
    public long number(String query) {
        return with(sql -> sql.number(query));
    }

    /** Waits until a wallet's books have a block. */
    public void awaitBooks(long height) {
        awaitZero("the books are current", "SELECT 1 WHERE (SELECT MAX(height) FROM book_block) < " + height);
        awaitZero("all entries have their events", "SELECT COUNT(*) FROM book_entry WHERE event IS NULL");
    }

    /** Waits until a query gives 0 or no row. */
    public void awaitZero(String what, String query) {
        Await.until(what, BOUND, PAUSE, () -> url, () -> number(query) == 0);
    }

    /**
     * The bytes of each table with its indexes, without the write-ahead log. Pages that the database can use again do not
     * count: SQLite's free pages, and PostgreSQL's indexes of an empty table.
     */
    public Map<String, Long> bytes() {
        return with(sql -> {
            if (!isSqlite()) {
                sql.execute("VACUUM");
            }
            Map<String, Long> bytes = new TreeMap<>();
            sql.forEach(
                    isSqlite() ? SQLITE_SIZES : POSTGRESQL_SIZES, row -> bytes.put(row.getString(1), row.getLong(2)));
            for (Map.Entry<String, Long> table : bytes.entrySet()) {
                table.setValue(table.getValue() * sql.number("SELECT 1 FROM " + table.getKey() + " LIMIT 1"));
            }
            return bytes;
        });
    }

    private boolean isSqlite() {
        return url.startsWith("jdbc:sqlite");
    }

    private <T> T with(Database.Call<T> call) {
        try (Connection connection = DriverManager.getConnection(url)) {
            return call.with(new Sql(connection));
        } catch (SQLException e) {
            throw new IllegalStateException("could not use " + url, e);
        }
    }
}
