package dev.rensa.service.database;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.jboss.logging.Logger;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.util.PSQLState;

/**
 * A connection to one PostgreSQL server.
 *
 * @param server host and port, as in the URL
 * @param identity differs between the servers of a cluster, also behind one address
 * @param isDirect false behind a pooler
 */
record ServerSession(
        String server,
        String identity,
        boolean isWritable,
        boolean isDirect,
        Connection connection,
        SessionSockets.Opened sockets) {

    /** The default of {@code connectTimeout}. It limits each wait for the server: for TCP, TLS and login. */
    private static final int SILENCE_SECONDS = 3;

    /** The default of {@code loginTimeout}. It limits all steps together, with the look-up of the name. */
    private static final int LOGIN_SECONDS = 10;

    private static final String DESCRIBE = "SELECT CAST(EXTRACT(EPOCH FROM pg_postmaster_start_time()) AS TEXT),"
            + " current_setting('transaction_read_only') = 'off', pg_backend_pid()";

    private static final Logger LOG = Logger.getLogger(ServerSession.class);

    /** Connects within the limits. {@code socketTimeout} applies only afterwards, because it may be an hour. */
    static ServerSession open(String server, Properties settings) throws SQLException {
        int silenceSeconds = limit(settings, PGProperty.CONNECT_TIMEOUT, SILENCE_SECONDS);
        int statementSeconds = Math.max(0, PGProperty.SOCKET_TIMEOUT.getInt(settings));
        Properties login = new Properties();
        login.putAll(settings);
        PGProperty.TARGET_SERVER_TYPE.set(login, "any");
        PGProperty.CONNECT_TIMEOUT.set(login, silenceSeconds);
        PGProperty.SOCKET_TIMEOUT.set(login, silenceSeconds);
        PGProperty.LOGIN_TIMEOUT.set(
                login, Math.max(silenceSeconds, limit(settings, PGProperty.LOGIN_TIMEOUT, LOGIN_SECONDS)));
        String name = login.getProperty(PGProperty.PG_DBNAME.getName(), "");
        String url = "jdbc:postgresql://" + server + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8);

        SessionSockets.Opened sockets = SessionSockets.begin(login, Duration.ofSeconds(silenceSeconds));
        try {
            Connection connection = Objects.requireNonNull(new Driver().connect(url, login));
            ServerSession session = describe(server, connection, sockets);
            connection.setNetworkTimeout(Runnable::run, (int) Math.min(Integer.MAX_VALUE, statementSeconds * 1000L));
            return session;
        } catch (SQLException e) {
            sockets.close();
            throw explained(e, silenceSeconds);
        } catch (RuntimeException e) {
            // The driver reports an interrupt in this way.
            sockets.close();
            throw new SQLException(e.getMessage(), e);
        } finally {
            sockets.endLogin();
        }
    }

    private static ServerSession describe(String server, Connection connection, SessionSockets.Opened sockets)
            throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(DESCRIBE)) {
            row.next();
            boolean isDirect =
                    row.getInt(3) == connection.unwrap(PGConnection.class).getBackendPID();
            return new ServerSession(server, row.getString(1), row.getBoolean(2), isDirect, connection, sockets);
        }
    }

    /** The driver takes 0 as no limit, with which one silent server would hide all others. */
    private static int limit(Properties settings, PGProperty setting, int usual) throws SQLException {
        try {
            int seconds = (int) Math.ceil(Double.parseDouble(settings.getProperty(setting.getName(), "0")));
            return seconds > 0 ? seconds : usual;
        } catch (NumberFormatException e) {
            throw new SQLException(setting.getName() + " must be a number of seconds", e);
        }
    }

    /** The driver's own message for a timeout or an unknown name is only "The connection attempt failed". */
    private static SQLException explained(SQLException failure, int silenceSeconds) {
        return switch (failure.getCause()) {
            case SocketTimeoutException _ ->
                new SQLException("no answer within " + silenceSeconds + " s", failure.getSQLState(), failure);
            case IOException cause ->
                new SQLException(failure.getMessage() + " (" + cause + ")", failure.getSQLState(), failure);
            case null, default -> failure;
        };
    }

    /** False if the server has answered with an error, for example that it has too many clients. */
    static boolean isUnanswered(SQLException failure) {
        return PSQLState.isConnectionError(failure.getSQLState());
    }

    boolean isClosed() {
        try {
            return connection.isClosed() && !sockets.isOpen();
        } catch (SQLException _) {
            return true;
        }
    }

    /** Closes a connection that nobody uses. */
    void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("the connection was broken already", e);
        }
    }

    /** Closes a connection that another thread may use. It does not wait for that thread or for the server. */
    void cut() {
        sockets.close();
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.debug("the connection was broken already", e);
        }
    }
}
