package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Changes the schema of a PostgreSQL database that others use, without stopping them for more than a moment. No lock or
 * setting outlasts a transaction or a round trip, because a pooler may then switch to another session.
 */
public final class SchemaEditor {

    private static final Logger LOG = Logger.getLogger(SchemaEditor.class);

    /** "schema" in ASCII. */
    private static final long ADVISORY_LOCK = 0x736368656d61L;

    /** Everyone else queues behind a statement that waits for a table. This is well below {@code deadlock_timeout}. */
    private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '300ms'";

    /** The server frees the locks of a machine that has vanished within a minute, instead of hours. */
    private static final String KEEP_ALIVE = "SET LOCAL tcp_keepalives_idle = 30;"
            + " SET LOCAL tcp_keepalives_interval = 10; SET LOCAL tcp_keepalives_count = 3";

    private static final String ACTIVE_LIMITS = "SELECT name FROM pg_settings WHERE setting <> '0' AND name IN"
            + " ('statement_timeout', 'lock_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout')";

    /** The SQL states of a lock timeout and of a deadlock. */
    private static final Set<String> BUSY = Set.of("55P03", "40P01");

    private static final Duration PAUSE = Duration.ofMillis(700);
    private static final int ATTEMPTS_PER_MESSAGE = 30;

    private static final Pattern CREATE_INDEX =
            Pattern.compile("(CREATE (?:UNIQUE )?INDEX) ((\\w+)\\s.*)", Pattern.DOTALL);
    private static final Pattern DROP_INDEX = Pattern.compile("DROP INDEX (\\w+)");
    private static final Pattern ALTER_TABLE = Pattern.compile("ALTER TABLE (\\w+)");

    private final DataSource source;

    /** The time limits that the role, the database or the URL sets. They are meant for requests. */
    private final List<String> limits;

    /** Changes of a schema. */
    @FunctionalInterface
    public interface Changes {
        void with(SchemaEditor editor) throws SQLException;
    }

    @FunctionalInterface
    private interface Attempt {
        boolean succeeds() throws SQLException;
    }

    private SchemaEditor(DataSource source) throws SQLException {
        this.source = source;
        try (Connection connection = source.getConnection()) {
            this.limits = new Sql(connection).query(ACTIVE_LIMITS, row -> row.getString(1));
        }
    }

    /**
     * Waits until no other process edits the schema, and makes the changes.
     *
     * @param source without a socket timeout; see {@link PatientMigration}
     */
    public static void edit(DataSource source, Changes changes) throws SQLException {
        SchemaEditor editor = new SchemaEditor(source);
        // A statement that waited for this lock would deadlock with the holder's index build, so it only tries.
        repeat(
                "another replica, which is changing the database's schema",
                () -> DatabaseTransaction.run(source, connection -> {
                    Sql sql = new Sql(connection);
                    sql.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
                    if (sql.number("SELECT 1 WHERE pg_try_advisory_xact_lock(" + ADVISORY_LOCK + ")") == 0) {
                        return false;
                    }
                    // This must follow the query: it releases the query's snapshot, for which an index build would
                    // wait.
                    sql.execute(editor.longTransaction());
                    changes.with(editor);
                    return true;
                }));
    }

    /** The statements that let a transaction run without time limits, for as long as its client's machine answers. */
    public String longTransaction() {
        return forLimits("SET LOCAL %s = 0;") + KEEP_ALIVE;
    }

    /** Runs a statement. An index that exists already is kept. */
    public void execute(String statement) throws SQLException {
        execute(statement, "");
    }

    /**
     * Runs a statement, and another one that notes it. Both commit together, except for indexes, whose statements can be
     * repeated.
     */
    void execute(String statement, String note) throws SQLException {
        Matcher create = CREATE_INDEX.matcher(statement);
        Matcher drop = DROP_INDEX.matcher(statement);
        repeat(
                "transactions that use the table of: "
                        + statement.lines().findFirst().orElseThrow(),
                () -> {
                    try {
                        if (create.matches()) {
                            createIndex(create.group(3), create.group(1) + " CONCURRENTLY " + create.group(2));
                            commit(note, "");
                        } else if (drop.matches()) {
                            dropIndex(drop.group(1));
                            commit(note, "");
                        } else {
                            commit(statement, note);
                        }
                        return true;
                    } catch (SQLException e) {
                        if (BUSY.contains(String.valueOf(e.getSQLState()))) {
                            return false;
                        }
                        throw e;
                    }
                });
    }

    boolean finds(String query) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return new Sql(connection).number(query) == 1;
        }
    }

    private void createIndex(String name, String statement) throws SQLException {
        if (!finds("SELECT 1 FROM pg_index WHERE indexrelid = to_regclass('" + name + "') AND indisvalid")) {
            LOG.infof("Building the index %s. This also waits for older transactions, such as a backup.", name);
            // An interrupted build leaves an index that is not valid.
            dropIndex(name);
            outsideTransaction(statement);
        }
    }

    private void dropIndex(String name) throws SQLException {
        if (finds("SELECT 1 WHERE to_regclass('" + name + "') IS NOT NULL")) {
            outsideTransaction("DROP INDEX CONCURRENTLY IF EXISTS " + name);
        }
    }

    /** The driver sends all parts in one round trip, so a pooler gives them to the same session. */
    private void outsideTransaction(String statement) throws SQLException {
        String lifted = "BEGIN;" + forLimits("SET %s = 0;") + "COMMIT;" + statement + ";" + forLimits("RESET %s;");
        try (Connection connection = source.getConnection()) {
            new Sql(connection).execute(limits.isEmpty() ? statement : lifted);
        }
    }

    /** The commit is sent with the statement, so a process that freezes holds no table. */
    private void commit(String statement, String note) throws SQLException {
        Matcher altered = ALTER_TABLE.matcher(statement);
        // This lock stops no reader or writer. Waiting for it cancels an autovacuum, which a short wait does not.
        String stopVacuum = altered.lookingAt() ? "LOCK " + altered.group(1) + " IN SHARE UPDATE EXCLUSIVE MODE" : "";
        DatabaseTransaction.run(source, connection -> {
            new Sql(connection)
                    .execute(String.join(
                            ";\n",
                            forLimits("SET LOCAL %s = 0;"),
                            note,
                            stopVacuum,
                            LOCK_TIMEOUT,
                            statement,
                            "COMMIT"));
            return true;
        });
    }

    private String forLimits(String statement) {
        return limits.stream().map(name -> statement.replace("%s", name)).collect(Collectors.joining());
    }

    private static void repeat(String awaited, Attempt attempt) throws SQLException {
        for (int failures = 0; !attempt.succeeds(); failures++) {
            if (failures % ATTEMPTS_PER_MESSAGE == 0) {
                LOG.infof("Waiting for %s", awaited);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            if (Thread.currentThread().isInterrupted()) {
                throw new SQLException("interrupted while waiting for " + awaited);
            }
        }
    }
}
