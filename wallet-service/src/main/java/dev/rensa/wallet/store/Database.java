package dev.rensa.wallet.store;

import dev.rensa.service.database.DatabaseTransaction;
import dev.rensa.service.database.Query;
import dev.rensa.wallet.transfer.RejectedRowException;
import dev.rensa.wallet.transfer.StoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Runs the transactions and queries of the stores. Thread-safe. */
public final class Database {

    /**
     * A replica that is paused within a transaction must not block the others. Each transaction sets the limit, because
     * a pooler keeps no settings of a session.
     */
    private static final String LIMIT_PAUSES = "SET LOCAL idle_in_transaction_session_timeout = '10s'";

    private final DataSource source;

    private final Dialect dialect;
    private final NamedSql named = new NamedSql();
    private final Fence fence = new Fence(this);

    /** The connection of this thread's current transaction. */
    private final ScopedValue<Connection> present = ScopedValue.newInstance();

    /** Actions to run after those writes. */
    private final ScopedValue<List<Runnable>> afterwards = ScopedValue.newInstance();

    /** What the database said when the last write failed; null after one that succeeded. */
    private volatile @Nullable String failure;

    /** SQLite allows one writer. Queueing here avoids lock conflicts in the database. */
    private final ReentrantLock writing = new ReentrantLock(true);

    /**
     * Detects the database dialect.
     *
     * @throws StoreException if it does not answer
     */
    public Database(DataSource source) {
        this.source = source;
        try (Connection connection = source.getConnection()) {
            this.dialect = Dialect.ofProduct(connection.getMetaData().getDatabaseProductName());
        } catch (SQLException e) {
            throw new StoreException("the database does not answer", e);
        }
    }

    Dialect dialect() {
        return dialect;
    }

    /** Guards the writes of replicas. */
    Fence fence() {
        return fence;
    }

    /** Whether other processes may write to it, too. */
    public boolean isShared() {
        return dialect.isShared();
    }

    /** Whether the database answers. */
    public boolean isReachable() {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement("SELECT 1");
                ResultSet row = statement.executeQuery()) {
            return row.next();
        } catch (SQLException e) {
            return false;
        }
    }

    /**
     * Writes atomically and durably. Inside {@link #together} it joins that transaction and is durable when that call
     * returns.
     *
     * @throws RejectedRowException if the database does not take what is in a row
     */
    <T> T write(String what, DatabaseTransaction.Work<T> work) {
        if (present.isBound()) {
            try {
                return work.with(present.get());
            } catch (SQLException e) {
                throw failed(what, e);
            }
        }
        if (dialect == Dialect.SQLITE) {
            writing.lock();
        }
        try {
            T result = DatabaseTransaction.run(source, connection -> {
                if (dialect.isShared()) {
                    execute(connection, LIMIT_PAUSES);
                }
                return work.with(connection);
            });
            failure = null;
            return result;
        } catch (SQLException e) {
            throw failed(what, e);
        } finally {
            if (writing.isHeldByCurrentThread()) {
                writing.unlock();
            }
        }
    }

    /** Like {@link #write}, with named parameters. */
    <T> T change(String what, Function<Handle, T> work) {
        return write(what, connection -> named.run(connection, work));
    }

    /** Returns the exception for a failed write. */
    StoreException failed(String what, SQLException e) {
        String message = what + " could not be written to the database";
        if (dialect.isRejectedRow(e)) {
            return new RejectedRowException(message, e);
        }
        failure = String.valueOf(e.getMessage());
        return new StoreException(message, e);
    }

    /**
     * Returns why the database is not writable, such as a full disk; empty if it is writable. After a failed write,
     * each call tries a write to detect recovery.
     */
    public Optional<String> whyNotWritable() {
        if (failure != null) {
            try {
                write("a test", connection -> {
                    execute(connection, "UPDATE event_counter SET last = last WHERE id = 1");
                    return true;
                });
            } catch (StoreException e) {
                return Optional.of(String.valueOf(failure));
            }
        }
        return Optional.empty();
    }

    /** Runs all writes that the work makes on this thread in one transaction. */
    <T> T together(String what, Supplier<T> work) {
        if (present.isBound()) {
            return work.get();
        }
        List<Runnable> later = new ArrayList<>();
        try {
            return write(
                    what,
                    connection -> ScopedValue.where(present, connection)
                            .where(afterwards, later)
                            .call(work::get));
        } finally {
            later.forEach(Runnable::run);
        }
    }

    /**
     * Runs an action after this thread's transaction commits or fails, or immediately if there is none. The action must
     * not throw.
     */
    public void afterWrites(Runnable work) {
        if (afterwards.isBound()) {
            afterwards.get().add(work);
        } else {
            work.run();
        }
    }

    /** Rows that are fetched at once in a {@link #snapshot}. */
    static final int SNAPSHOT_ROWS = 500;

    /** Reads a consistent snapshot without a time limit and without blocking writers. */
    void snapshot(DatabaseTransaction.Step reading) {
        DatabaseTransaction.Work<Boolean> work = connection -> {
            reading.with(connection);
            return true;
        };
        try {
            if (dialect == Dialect.SQLITE) {
                // The driver would start a write transaction by default.
                DatabaseTransaction.Step end = connection -> execute(connection, "ROLLBACK");
                DatabaseTransaction.run(source, connection -> execute(connection, "BEGIN DEFERRED"), work, end, end);
            } else {
                DatabaseTransaction.run(
                        source,
                        connection -> {
                            connection.setAutoCommit(false);
                            execute(connection, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY");
                        },
                        work,
                        DatabaseTransaction::rollBack,
                        DatabaseTransaction::rollBack);
            }
        } catch (SQLException e) {
            throw new StoreException("the database could not be read", e);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Reads with named parameters. */
    <T> T read(Function<Handle, T> work) {
        return withConnection(connection -> named.run(connection, work));
    }

    <T> List<T> query(String sql, Query.Parameters parameters, Query.Row<T> row) {
        return withConnection(connection -> Query.run(connection, sql, parameters, row));
    }

    private <T> T withConnection(DatabaseTransaction.Work<T> work) {
        try {
            if (present.isBound()) {
                return work.with(present.get());
            }
            try (Connection connection = source.getConnection()) {
                return work.with(connection);
            }
        } catch (SQLException e) {
            throw new StoreException("the database could not be read", e);
        }
    }

    <T> Optional<T> queryOne(String sql, Query.Parameters parameters, Query.Row<T> row) {
        return query(sql, parameters, row).stream().findFirst();
    }
}
