package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The prepared statements of one SQLite connection. Its driver keeps none, and preparing a small statement costs more
 * than running it. Closing the connection closes them. Only the thread that has borrowed the connection may use this.
 */
final class StatementCache {

    /** More than the statements of a sale and of a block. */
    private static final int MAX_STATEMENTS = 96;

    /** Statements with longer lists of values are large, and rarely come twice. */
    private static final int MAX_PARAMETERS = 64;

    private final Connection connection;

    /** The least recently used one comes first. */
    private final SequencedMap<String, PreparedStatement> idle = new LinkedHashMap<>();

    /** Takes the driver's own connection, because a pool closes the statements of the one that it lends. */
    StatementCache(Connection connection) {
        this.connection = connection;
    }

    /** The statement leaves the cache, so a row's handler may run the same text again. */
    PreparedStatement take(String sql) throws SQLException {
        PreparedStatement known = idle.remove(sql);
        return known == null ? connection.prepareStatement(sql) : known;
    }

    /** Keeps a statement that has succeeded, and whose result is closed. */
    void giveBack(String sql, PreparedStatement statement) throws SQLException {
        if (statement.getParameterMetaData().getParameterCount() > MAX_PARAMETERS || idle.containsKey(sql)) {
            statement.close();
            return;
        }
        statement.clearParameters();
        idle.put(sql, statement);
        if (idle.size() > MAX_STATEMENTS) {
            idle.pollFirstEntry().getValue().close();
        }
    }

    boolean isClosed() {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }
}
