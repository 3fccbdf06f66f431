package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Runs work atomically on a pooled connection. The pool switches auto-commit on again when a connection comes back, and
 * JDBC then commits what is open. So a connection returns to the pool only when its transaction is over.
 */
public final class DatabaseTransaction {

    private static final Logger LOG = Logger.getLogger(DatabaseTransaction.class);

    private DatabaseTransaction() {}

    /** Work on a connection. */
    @FunctionalInterface
    public interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    /** Statements without a result. */
    @FunctionalInterface
    public interface Step {
        void with(Connection connection) throws SQLException;
    }

    /** Commits what the work writes; rolls back when it throws anything, including an {@link Error}. */
    public static <T> T run(DataSource source, Work<T> work) throws SQLException {
        return run(
                source,
                connection -> connection.setAutoCommit(false),
                work,
                Connection::commit,
                DatabaseTransaction::rollBack);
    }

    /**
     * The same with its own statements around the work.
     *
     * @param begin begins the transaction
     * @param finish ends it when the work succeeded
     * @param undo ends it when anything was thrown
     */
    public static <T> T run(DataSource source, Step begin, Work<T> work, Step finish, Step undo) throws SQLException {
        Connection connection = source.getConnection();
        boolean isOver = false;
        try {
            begin.with(connection);
            T result = work.with(connection);
            finish.with(connection);
            isOver = true;
            return result;
        } catch (Throwable e) {
            isOver = end(connection, undo, e);
            throw e;
        } finally {
            if (isOver) {
                connection.close();
            }
        }
    }

    /** Rolls back any open transaction and restores the connection's original state. */
    public static void rollBack(Connection connection) throws SQLException {
        connection.rollback();
        try {
            connection.setAutoCommit(true);
        } catch (SQLException e) {
            // Nothing is open any more, and the pool notices a connection that has died.
        }
    }

    /**
     * Ends a transaction that failed. If that fails too, closes the session, with which the database undoes what is
     * open. The pool does not lend a closed connection again.
     *
     * @return whether nothing is open any more
     */
    private static boolean end(Connection connection, Step undo, Throwable cause) {
        try {
            undo.with(connection);
            return true;
        } catch (Throwable e) {
            cause.addSuppressed(e);
        }
        try {
            if (!connection.isClosed()) {
                connection.unwrap(Connection.class).close();
            }
            return true;
        } catch (Throwable e) {
            cause.addSuppressed(e);
            LOG.error("A database connection was not returned to the pool: its transaction could not be ended", cause);
            return false;
        }
    }
}
