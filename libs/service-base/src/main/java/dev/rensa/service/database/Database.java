package dev.rensa.service.database;

import dev.rensa.service.batch.SharedReads;
import io.agroal.api.AgroalDataSource;
import java.security.SecureRandom;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Runs the transactions and queries of a service's stores. Failures are {@link DatabaseException}s. Thread-safe. */
public class Database {

    /** Writers wait meanwhile, and a backup may read for minutes. */
    private static final int TRUNCATION_WAIT_MILLIS = 200;

    /** A write must see what was committed while it waited for a lock, whatever the database's default is. */
    private static final String READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

    private static final Logger LOG = Logger.getLogger(Database.class);

    private final DataSource source;
    private final DataSource writeSource;
    private final String name;
    private final Dialect dialect;
    private final @Nullable String beforeWriting;

    /** SQLite allows one writer. Queueing here avoids lock conflicts in the database. */
    private final ReentrantLock writing = new ReentrantLock(true);

    /** This thread's transaction inside {@link #inTransaction}. */
    private final ScopedValue<Enclosing> enclosing = ScopedValue.newInstance();

    /** Bound inside {@link #withoutStandby}. */
    private final ScopedValue<Boolean> local = ScopedValue.newInstance();

    /** By the driver's connection. Closed connections leave when a new one comes, so the pool's size is the bound. */
    private final Map<Connection, StatementCache> caches = new ConcurrentHashMap<>();

    /** Tells this process's transactions from those of other replicas. */
    private final int process = new SecureRandom().nextInt(Integer.MAX_VALUE);

    private volatile @Nullable String lastWriteFailure;
    private volatile @Nullable String writeRefusal;

    private record Enclosing(Sql sql, List<Runnable> afterwards, List<Runnable> afterCommit) {}

    /** Statements with a result. */
    @FunctionalInterface
    public interface Call<T> {
        T with(Sql sql) throws SQLException;
    }

    /** Statements without a result. */
    @FunctionalInterface
    public interface Statements {
        void with(Sql sql) throws SQLException;
    }

    /**
     * Connects and detects the dialect.
     *
     * @param service names the database in messages
     * @param beforeWriting the statement that starts each write, because a pooler keeps no settings of a session
     */
    public Database(DataSource source, String service, Map<Dialect, String> beforeWriting) {
        this(source, source, service, beforeWriting);
    }

    /** The same with separate connections to that database for its writes. */
    public Database(DataSource source, DataSource writeSource, String service, Map<Dialect, String> beforeWriting) {
        this.source = source;
        this.writeSource = writeSource;
        this.name = "the " + service + "'s database";
        try (Connection connection = source.getConnection()) {
            this.dialect = Dialect.of(connection);
        } catch (SQLException e) {
            throw readFailed(e);
        }
        this.beforeWriting = dialect == Dialect.POSTGRESQL
                ? READ_COMMITTED + ";" + WriteSessions.mark(process) + ";" + beforeWriting.getOrDefault(dialect, "")
                : beforeWriting.get(dialect);
    }

    public Dialect dialect() {
        return dialect;
    }

    /** Whether other processes may write to it, too. */
    public boolean isShared() {
        return dialect == Dialect.POSTGRESQL;
    }

    int process() {
        return process;
    }

    /** Lets each new write that needs the standby fail at once with this reason. Null permits writes again. */
    void refuseWrites(@Nullable String reason) {
        writeRefusal = reason;
    }

    /**
     * Returns why the database is not writable, such as a full disk. After a failed write, each call tries a statement that
     * really writes. Other transactions prove nothing, because they may be empty.
     */
    protected Optional<String> whyNotWritable(String probe) {
        try {
            if (lastWriteFailure != null) {
                update(probe);
                lastWriteFailure = null;
            }
            return Optional.empty();
        } catch (DatabaseException e) {
            return Optional.ofNullable(lastWriteFailure);
        }
    }

    /**
     * Writes atomically. Inside {@link #inTransaction} it joins that transaction.
     *
     * @throws RejectedRowException if the database rejects the data of a row
     */
    public <T> T writeAndGet(Call<T> call) {
        try {
            return enclosing.isBound() ? call.with(enclosing.get().sql()) : commit(call, this::beginWrite);
        } catch (SQLException e) {
            throw writeFailed(e);
        }
    }

    /** Like {@link #writeAndGet}, without a result. */
    public void write(Statements statements) {
        writeAndGet(sql -> {
            statements.with(sql);
            return true;
        });
    }

    /** Writes with one statement, and returns the number of changed rows. */
    public int update(String statement, @Nullable Object... parameters) {
        return writeAndGet(sql -> sql.update(statement, parameters));
    }

    /** Runs all writes and queries that the work makes on this thread in one transaction. */
    public <T> T inTransaction(Supplier<T> work) {
        if (enclosing.isBound()) {
            return work.get();
        }
        List<Runnable> afterwards = new ArrayList<>();
        List<Runnable> afterCommit = new ArrayList<>();
        try {
            T result = writeAndGet(sql -> ScopedValue.where(enclosing, new Enclosing(sql, afterwards, afterCommit))
                    .call(work::get));
            afterwards.addAll(afterCommit);
            return result;
        } finally {
            afterwards.forEach(Runnable::run);
        }
    }

    /** Like {@link #inTransaction}, but the commit waits for no standby. A failover may therefore lose it. */
    public void withoutStandby(Runnable work) {
        ScopedValue.where(local, true)
                .run(() -> inTransaction(() -> {
                    if (isShared()) {
                        write(sql -> sql.execute("SET LOCAL synchronous_commit = local"));
                    }
                    work.run();
                    return true;
                }));
    }

    /**
     * Runs an action after this thread's transaction commits or fails, or immediately if there is none. The action must
     * not throw.
     */
    public void afterTransaction(Runnable action) {
        if (enclosing.isBound()) {
            enclosing.get().afterwards().add(action);
        } else {
            action.run();
        }
    }

    /** Like {@link #afterTransaction}, but not after a failure. */
    public void afterCommit(Runnable action) {
        if (enclosing.isBound()) {
            enclosing.get().afterCommit().add(action);
        } else {
            action.run();
        }
    }

    /** Reads a consistent snapshot without a time limit and without blocking writers. */
    public <T> T snapshot(Call<T> call) {
        // In a transaction that the driver starts, SQLite may take the write lock.
        DatabaseTransaction.Step begin = isShared()
                ? connection -> begin(connection, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY")
                : connection -> new Sql(connection).execute("BEGIN DEFERRED");
        DatabaseTransaction.Step end =
                isShared() ? DatabaseTransaction::rollBack : connection -> new Sql(connection).execute("ROLLBACK");
        try {
            return DatabaseTransaction.run(source, begin, connection -> call.with(sql(connection)), end, end);
        } catch (SQLException e) {
            throw readFailed(e);
        }
    }

    /**
     * Like {@link #snapshot}, but all queries that the call makes on this thread see that snapshot. Inside
     * {@link #inTransaction} it joins that transaction.
     */
    public <T> T inSnapshot(Call<T> call) {
        if (!enclosing.isBound()) {
            return snapshot(sql -> ScopedValue.where(enclosing, new Enclosing(sql, List.of(), List.of()))
                    .call(() -> call.with(sql)));
        }
        try {
            return call.with(enclosing.get().sql());
        } catch (SQLException e) {
            throw readFailed(e);
        }
    }

    public <T> List<T> query(String statement, Sql.RowMapper<T> mapper, @Nullable Object... parameters) {
        return read(sql -> sql.query(statement, mapper, parameters));
    }

    /** For a query whose plan, if PostgreSQL stored it while a table was small, would go on reading the whole table. */
    public <T> List<T> queryWithFreshPlan(String statement, Sql.RowMapper<T> mapper, @Nullable Object... parameters) {
        return read(sql -> sql.queryWithFreshPlan(statement, mapper, parameters));
    }

    /** Waits for a query that concurrent callers share. */
    public static <K, V> Optional<V> await(SharedReads<K, V> shared, K key) {
        try {
            return shared.read(key);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DatabaseException("interrupted while waiting for the database", e);
        }
    }

    /** Whether this thread is inside {@link #inTransaction} or {@link #inSnapshot}. */
    public boolean isEnclosed() {
        return enclosing.isBound();
    }

    /** A session on PostgreSQL with the pool's settings, but outside the pool. The caller closes it. */
    Connection ownSession(Map<String, String> changedSettings) throws SQLException {
        if (!(source instanceof AgroalDataSource pool)) {
            return source.getConnection();
        }
        Properties properties = FailoverDriver.propertiesOf(pool);
        properties.putAll(changedSettings);
        Connection session =
                Objects.requireNonNull(new FailoverDriver().connect(FailoverDriver.urlOf(pool), properties));
        new PoolerCheck().onConnectionCreate(session);
        return session;
    }

    /** Runs queries without starting a transaction. */
    <T> T read(Call<T> call) {
        try {
            if (enclosing.isBound()) {
                return call.with(enclosing.get().sql());
            }
            try (Connection connection = source.getConnection()) {
                return call.with(sql(connection));
            }
        } catch (SQLException e) {
            throw readFailed(e);
        }
    }

    public <T> Optional<T> first(String statement, Sql.RowMapper<T> mapper, @Nullable Object... parameters) {
        return query(statement, mapper, parameters).stream().findFirst();
    }

    /** The first column of the first row; 0 if it is null or there is no row. */
    public long number(String statement, @Nullable Object... parameters) {
        return first(statement, row -> row.getLong(1), parameters).orElse(0L);
    }

    /** Runs a query that ends with {@code IN} for any number of values, and returns its first column. */
    public List<String> textsAmong(String query, List<String> first, List<String> values) {
        List<String> found = new ArrayList<>();
        for (List<String> chunk : Sql.chunks(values)) {
            found.addAll(query(query + Sql.placeholders(chunk.size()), row -> row.getString(1), first, chunk));
        }
        return found;
    }

    /** Copies SQLite's write-ahead log into the database, and empties it. It gives up if another call keeps the log in use. */
    public void truncateLog() {
        try {
            if (!isShared() && writing.tryLock(TRUNCATION_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                try (Connection connection = writeSource.getConnection()) {
                    truncateLog(new Sql(connection));
                } finally {
                    writing.unlock();
                }
            }
        } catch (SQLException e) {
            LOG.debugf(e, "The log of %s keeps its size", name);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void truncateLog(Sql sql) throws SQLException {
        long usualMillis = sql.number("PRAGMA busy_timeout");
        sql.execute("PRAGMA busy_timeout = " + TRUNCATION_WAIT_MILLIS);
        try {
            sql.execute("PRAGMA wal_checkpoint(TRUNCATE)");
        } finally {
            sql.execute("PRAGMA busy_timeout = " + usualMillis);
        }
    }

    /** Classifies and remembers the failure of a write. */
    public DatabaseException writeFailed(SQLException e) {
        String message = name + " cannot be written: " + summaryOf(e);
        if (dialect.isRejectedRow(e)) {
            return new RejectedRowException(message, e);
        }
        lastWriteFailure = summaryOf(e);
        return new DatabaseException(message, e);
    }

    private DatabaseException readFailed(SQLException e) {
        return new DatabaseException(name + " does not answer: " + summaryOf(e), e);
    }

    /** Probes show this text. The message of a batch, and the further lines of a server's message, can quote rows. */
    private static String summaryOf(SQLException e) {
        SQLException cause =
                e instanceof BatchUpdateException ? Objects.requireNonNullElse(e.getNextException(), e) : e;
        return String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    }

    private <T> T commit(Call<T> call, DatabaseTransaction.Step begin) throws SQLException {
        String refusal = writeRefusal;
        if (refusal != null && !local.isBound()) {
            throw new SQLException(refusal);
        }
        if (!isShared()) {
            writing.lock();
        }
        try {
            return DatabaseTransaction.run(
                    writeSource,
                    begin,
                    connection -> call.with(sql(connection)),
                    Connection::commit,
                    DatabaseTransaction::rollBack);

        } finally {
            if (!isShared()) {
                writing.unlock();
            }
        }
    }

    /** PostgreSQL's driver keeps statements itself, and without a pool no connection is used twice. */
    private Sql sql(Connection connection) throws SQLException {
        if (isShared() || !(source instanceof AgroalDataSource)) {
            return new Sql(connection);
        }
        Connection own = connection.unwrap(Connection.class);
        StatementCache cache = caches.get(own);
        if (cache == null) {

            caches.values().removeIf(StatementCache::isClosed);
            cache = new StatementCache(own);
            caches.put(own, cache);
        }
        return new Sql(connection, cache);
    }

    private void beginWrite(Connection connection) throws SQLException {
        begin(connection, beforeWriting);
    }

    private static void begin(Connection connection, @Nullable String setting) throws SQLException {
        connection.setAutoCommit(false);
        if (setting != null) {
            new Sql(connection).execute(setting);
        }
    }
}
