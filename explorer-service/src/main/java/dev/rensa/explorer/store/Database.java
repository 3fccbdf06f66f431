package dev.rensa.explorer.store;

import dev.rensa.explorer.index.IndexStoreException;
import dev.rensa.service.database.DatabaseTransaction;
import dev.rensa.service.database.Query;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;

/** The few JDBC forms that the stores use. Safe for use by several threads. */
public final class Database {

    private final DataSource source;

    private final Dialect dialect;

    /** SQLite allows one writer. Queueing here avoids lock conflicts in the database. */
    private final ReentrantLock writing = new ReentrantLock(true);

    /**
     * Detects the database dialect.
     *
     * @throws IndexStoreException if it does not answer
     */
    public Database(DataSource source) {
        this.source = source;
        try (Connection connection = source.getConnection()) {
            this.dialect = Dialect.ofProduct(connection.getMetaData().getDatabaseProductName());
        } catch (SQLException e) {
            throw noAnswer(e);
        }
    }

    Dialect dialect() {
        return dialect;
    }

    /** Writes atomically. */
    <T> T write(DatabaseTransaction.Work<T> work) {
        if (!dialect.isShared()) {
            writing.lock();
        }
        try {
            return DatabaseTransaction.run(
                    source,
                    connection -> {
                        connection.setAutoCommit(false);
                        execute(connection, dialect.beforeWriting());
                    },
                    work,
                    Connection::commit,
                    DatabaseTransaction::rollBack);
        } catch (SQLException e) {
            throw new IndexStoreException("the explorer's database cannot be written: " + e.getMessage(), e);
        } finally {
            if (writing.isHeldByCurrentThread()) {
                writing.unlock();
            }
        }
    }

    /** Runs several queries on one consistent snapshot. */
    <T> T read(DatabaseTransaction.Work<T> work) {
        try {
            return DatabaseTransaction.run(
                    source,
                    connection -> {
                        connection.setAutoCommit(false);
                        if (dialect.isShared()) {
                            execute(connection, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY");
                        }
                    },
                    work,
                    DatabaseTransaction::rollBack,
                    DatabaseTransaction::rollBack);
        } catch (SQLException e) {
            throw noAnswer(e);
        }
    }

    <T> List<T> query(String sql, Query.Parameters parameters, Query.Row<T> row) {
        try (Connection connection = source.getConnection()) {
            return Query.run(connection, sql, parameters, row);
        } catch (SQLException e) {
            throw noAnswer(e);
        }
    }

    <T> Optional<T> queryOne(String sql, Query.Parameters parameters, Query.Row<T> row) {
        return query(sql, parameters, row).stream().findFirst();
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static IndexStoreException noAnswer(SQLException e) {
        return new IndexStoreException("the explorer's database does not answer: " + e.getMessage(), e);
    }
}
