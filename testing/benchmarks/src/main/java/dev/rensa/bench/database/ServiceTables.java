package dev.rensa.bench.database;

import dev.rensa.network.cluster.Await;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private static final String SQLITE_PREFIX = "jdbc:sqlite:";

    /** The field iChange in the header of the write-ahead log's index. */
    private static final int SQLITE_COMMITS_OFFSET = 8;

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

    /** A number that grows by one with each transaction that has written. */
    public long commits() {
        if (!isSqlite()) {
            return number("SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint");
        }
        try (InputStream index = Files.newInputStream(Path.of(url.substring(SQLITE_PREFIX.length()) + "-shm"))) {
            return ByteBuffer.wrap(index.readNBytes(SQLITE_COMMITS_OFFSET + Integer.BYTES))
                    .order(ByteOrder.nativeOrder())
                    .getInt(SQLITE_COMMITS_OFFSET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        return url.startsWith(SQLITE_PREFIX);
    }

    private <T> T with(Database.Call<T> call) {
        try (Connection connection = DriverManager.getConnection(url)) {
            return call.with(new Sql(connection));
        } catch (SQLException e) {
            throw new IllegalStateException("could not use " + url, e);
        }
    }
}
