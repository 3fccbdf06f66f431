package dev.rensa.service.database;

import io.agroal.api.AgroalPoolInterceptor;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/** Knows the server of each connection in a pool of PostgreSQL connections. Thread-safe. */
final class PooledSessions implements AgroalPoolInterceptor {

    /** Differs between the servers of a cluster, also behind one address. */
    static final String SERVER = "CAST(EXTRACT(EPOCH FROM pg_postmaster_start_time()) AS TEXT)";

    private static final Logger LOG = Logger.getLogger(PooledSessions.class);

    /** By the driver's connection. */
    private final Map<Connection, String> servers = new ConcurrentHashMap<>();

    @Override
    public void onConnectionCreate(Connection connection) {
        try {
            String server = new Sql(connection)
                    .first("SELECT " + SERVER, row -> row.getString(1))
                    .orElseThrow();
            servers.put(connection.unwrap(Connection.class), server);
        } catch (SQLException e) {
            LOG.debug("a new connection is broken, and fails at its first use", e);
        }
    }

    /** The open connections that lead to any other server. */
    List<Connection> besides(String server) throws SQLException {
        List<Connection> others = new ArrayList<>();
        for (Map.Entry<Connection, String> each : Map.copyOf(servers).entrySet()) {
            if (each.getKey().isClosed()) {
                servers.remove(each.getKey());
            } else if (!each.getValue().equals(server)) {
                others.add(each.getKey());
            }
        }
        return others;
    }
}
