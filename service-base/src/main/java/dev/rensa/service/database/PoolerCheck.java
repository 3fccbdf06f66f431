package dev.rensa.service.database;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalPoolInterceptor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.postgresql.PGConnection;

/**
 * Turns off named prepared statements on connections that lead to a pooler such as PgBouncer. A pooler may give each
 * transaction another session, which lacks the statements. Direct connections keep them, because they are faster.
 */
public final class PoolerCheck implements AgroalPoolInterceptor {

    private static final int NEVER = 0;

    private PoolerCheck() {}

    /** Checks each connection that a pool of PostgreSQL connections opens from now on. */
    public static AgroalDataSource install(AgroalDataSource pool) {
        pool.setPoolInterceptors(List.of(new PoolerCheck()));
        return pool;
    }

    @Override
    public void onConnectionCreate(Connection connection) {
        try {
            if (leadsToPooler(connection)) {
                connection.unwrap(PGConnection.class).setPrepareThreshold(NEVER);
            }
        } catch (SQLException e) {
            // The connection is broken, and the pool notices that before it lends it.
        }
    }

    /** A pooler greets its clients with a process id of its own. */
    static boolean leadsToPooler(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet session = statement.executeQuery("SELECT pg_backend_pid()")) {
            return session.next()
                    && session.getInt(1)
                            != connection.unwrap(PGConnection.class).getBackendPID();
        }
    }
}
