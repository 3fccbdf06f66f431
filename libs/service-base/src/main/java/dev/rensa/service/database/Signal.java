package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.postgresql.PGConnection;

/**
 * Wakes the other processes on a PostgreSQL database. A signal can be lost, and none arrives through a pooler, so the
 * receivers must also poll. It does nothing on SQLite. Thread-safe.
 */
public final class Signal {

    /** A connection can die without notice, so it is tried after this silence. */
    private static final int SILENCE_MILLIS = 10_000;

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Logger LOG = Logger.getLogger(Signal.class);

    private final Database database;
    private final String channel;
    private final String sender = UUID.randomUUID().toString();

    /** The channel is an identifier of SQL in small letters. */
    public Signal(Database database, String channel) {
        this.database = database;
        this.channel = channel;
    }

    /** Call it after the commit that the others should read. It never fails. */
    public void send() {
        try {
            if (database.isShared()) {
                var _ = database.query("SELECT pg_notify(?, ?)", _ -> true, channel, sender);
            }
        } catch (DatabaseException e) {
            LOG.debug("the other processes could not be woken", e);
        }
    }

    /** Runs an action after the signals of others. It keeps one connection until the returned step is run. */
    public Runnable listen(Runnable action) {
        // Only a virtual thread can be interrupted while it reads from a socket.
        return database.isShared() ? Thread.ofVirtual().name(channel).start(() -> run(action))::interrupt : () -> {};
    }

    private void run(Runnable action) {
        while (true) {
            try (Connection connection = database.ownSession(Map.of())) {
                if (!PoolerCheck.leadsToPooler(connection)) {
                    receive(connection, action);
                }
                return;
            } catch (SQLException e) {
                LOG.debug("the signals of other processes cannot be read now", e);
            }
            try {
                Thread.sleep(AFTER_FAILURE);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Closes the session at the end, because it would go on collecting signals. */
    private void receive(Connection borrowed, Runnable action) throws SQLException {
        try (Connection session = borrowed.unwrap(Connection.class)) {
            PGConnection driver = session.unwrap(PGConnection.class);
            boolean isSilent = true;
            while (!Thread.currentThread().isInterrupted()) {
                if (isSilent) {
                    new Sql(session).execute("LISTEN " + channel);
                }
                var signals = driver.getNotifications(SILENCE_MILLIS);
                isSilent = signals.length == 0;
                if (Stream.of(signals).anyMatch(each -> !each.getParameter().equals(sender))) {
                    action.run();
                }
            }
        }
    }
}
