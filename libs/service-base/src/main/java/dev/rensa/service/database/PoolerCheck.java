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
 * They also get the settings with which the server notices a lost client.
 */
public final class PoolerCheck implements AgroalPoolInterceptor {

    private static final int NEVER = 0;

    /** The server then ends the session of a vanished machine after 25 s instead of two hours. */
    private static final String KEEP_ALIVE =
            "SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3";

    /** The server then ends a query that its client has given up, also while the query waits for a lock. */
    private static final String CHECK_CLIENT = "SET client_connection_check_interval = '2s'";

    PoolerCheck() {}

    /** Checks each connection that a pool of PostgreSQL connections opens, and replaces the earlier ones. */
    public static AgroalDataSource install(AgroalDataSource pool) {
        pool.setPoolInterceptors(List.of(new PoolerCheck()));
        pool.flush(AgroalDataSource.FlushMode.GRACEFUL);
        return pool;
    }

    @Override
    public void onConnectionCreate(Connection connection) {
        try {
            if (leadsToPooler(connection)) {
                connection.unwrap(PGConnection.class).setPrepareThreshold(NEVER);
            } else {
                new Sql(connection).execute(KEEP_ALIVE);
                new Sql(connection).execute(CHECK_CLIENT);
            }
        } catch (SQLException e) {
            // The connection is broken, which its first use shows, or the server's platform lacks a setting.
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
