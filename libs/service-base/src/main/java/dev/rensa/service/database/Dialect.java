package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;

/** The differences between SQLite and PostgreSQL. */
public enum Dialect {
    SQLITE("CAST(unixepoch('now', 'subsec') * 1000 AS INTEGER)", "DELETE FROM "),
    POSTGRESQL("CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000 AS BIGINT)", "TRUNCATE TABLE ");

    private static final String UNIQUE_VIOLATION = "23505";
    private static final String DATA_EXCEPTION = "22";
    private static final String INTEGRITY_VIOLATION = "23";

    private final String nowMillis;
    private final String truncate;

    Dialect(String nowMillis, String truncate) {
        this.nowMillis = nowMillis;
        this.truncate = truncate;
    }

    public static Dialect of(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().startsWith("PostgreSQL") ? POSTGRESQL : SQLITE;
    }

    /** An expression for the milliseconds since 1970 by the database's own clock. */
    public String nowMillis() {
        return nowMillis;
    }

    /** A text expression that compares by its bytes, so that texts with the same prefix are neighbours. */
    public String bytewise(String text) {
        return this == POSTGRESQL ? text + " COLLATE \"C\"" : text;
    }

    /** A table that is read through an index. PostgreSQL has statistics, and finds the index by itself. */
    public String through(String table, String index) {
        return this == SQLITE ? table + " INDEXED BY " + index : table;
    }

    /** An expression for the bytes of a column, followed by those of a parameter. */
    public String appendBytes(String column) {
        return this == POSTGRESQL ? column + " || ?" : "CAST(" + column + " || ? AS BLOB)";
    }

    /** The statement that empties a table without reading its rows. */
    public String truncate(String table) {
        return truncate + table;
    }

    /** Whether another process wrote a row with the same key first. */
    public boolean isDuplicate(SQLException e) {
        return this == POSTGRESQL && UNIQUE_VIOLATION.equals(e.getSQLState());
    }

    /** Whether the database rejected a row's data: SQLSTATE classes 22 and 23, or the equivalent SQLite errors. */
    boolean isRejectedRow(SQLException e) {
        String state = e.getSQLState();
        return this == POSTGRESQL
                ? state != null && (state.startsWith(DATA_EXCEPTION) || state.startsWith(INTEGRITY_VIOLATION))
                : String.valueOf(e.getMessage()).contains("CONSTRAINT");
    }
}
