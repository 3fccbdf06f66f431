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

/** A connection to one PostgreSQL server. No record, because the native node registers all records and lacks the driver. */
final class ServerSession {

    /** The default of {@code connectTimeout}. It limits each wait for the server: for TCP, TLS and login. */
    private static final int SILENCE_SECONDS = 3;

    /** The default of {@code loginTimeout}. It limits all steps together, with the look-up of the name. */
    private static final int LOGIN_SECONDS = 10;

    private static final String DESCRIBE = "SELECT CAST(EXTRACT(EPOCH FROM pg_postmaster_start_time()) AS TEXT),"
            + " current_setting('transaction_read_only') = 'off', pg_backend_pid()";

    private static final Logger LOG = Logger.getLogger(ServerSession.class);

    private final String server;
    private final String identity;
    private final boolean isWritable;
    private final boolean isDirect;
    private final Connection connection;
    private final SessionSockets.Opened sockets;

    private ServerSession(String server, Connection connection, SessionSockets.Opened sockets) throws SQLException {
        this.server = server;
        this.connection = connection;
        this.sockets = sockets;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(DESCRIBE)) {
            row.next();
            identity = row.getString(1);
            isWritable = row.getBoolean(2);
            isDirect = row.getInt(3) == connection.unwrap(PGConnection.class).getBackendPID();
        }
    }

    /** Connects within the limits. {@code socketTimeout} applies only afterwards, because it may be an hour. */
    static ServerSession open(String server, Properties settings) throws SQLException {
        int connectSeconds = limit(settings, PGProperty.CONNECT_TIMEOUT, SILENCE_SECONDS);
        int loginSeconds = Math.max(connectSeconds, limit(settings, PGProperty.LOGIN_TIMEOUT, LOGIN_SECONDS));
        // The only server of a URL hides no other, and may be a pooler that queues its clients.
        boolean isAlone =
                !settings.getProperty(PGProperty.PG_HOST.getName(), "").contains(",");
        int silenceSeconds = isAlone ? loginSeconds : connectSeconds;
        int statementSeconds = Math.max(0, PGProperty.SOCKET_TIMEOUT.getInt(settings));
        Properties login = new Properties();
        login.putAll(settings);
        PGProperty.TARGET_SERVER_TYPE.set(login, "any");
        PGProperty.CONNECT_TIMEOUT.set(login, connectSeconds);
        PGProperty.SOCKET_TIMEOUT.set(login, silenceSeconds);
        PGProperty.LOGIN_TIMEOUT.set(login, loginSeconds);
        String name = login.getProperty(PGProperty.PG_DBNAME.getName(), "");
        String url = "jdbc:postgresql://" + server + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8);

        SessionSockets.Opened sockets = SessionSockets.begin(login, Duration.ofSeconds(silenceSeconds));
        try {
            Connection connection = Objects.requireNonNull(new Driver().connect(url, login));
            ServerSession session = new ServerSession(server, connection, sockets);
            connection.setNetworkTimeout(Runnable::run, (int) Math.min(Integer.MAX_VALUE, statementSeconds * 1000L));
            return session;
        } catch (SQLException e) {
            sockets.close();
            throw explained(e, connectSeconds);
        } catch (RuntimeException e) {
            // The driver reports an interrupt in this way.
            sockets.close();
            throw new SQLException(e.getMessage(), e);
        } finally {
            sockets.endLogin();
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
    private static SQLException explained(SQLException failure, int seconds) {
        return switch (failure.getCause()) {
            case SocketTimeoutException _ ->
                new SQLException("no answer within " + seconds + " s", failure.getSQLState(), failure);
            case IOException cause ->
                new SQLException(failure.getMessage() + " (" + cause + ")", failure.getSQLState(), failure);
            case null, default -> failure;
        };
    }

    /** False if the server has answered with an error, for example that it has too many clients. */
    static boolean isUnanswered(SQLException failure) {
        return PSQLState.isConnectionError(failure.getSQLState());
    }

    /** Host and port, as in the URL. */
    String server() {
        return server;
    }

    /** Differs between the servers of a cluster, also behind one address. */
    String identity() {
        return identity;
    }

    boolean isWritable() {
        return isWritable;
    }

    /** False behind a pooler. */
    boolean isDirect() {
        return isDirect;
    }

    Connection connection() {
        return connection;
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
