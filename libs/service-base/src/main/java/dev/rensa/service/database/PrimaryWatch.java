package dev.rensa.service.database;

import dev.rensa.service.loop.WorkLoop;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import io.agroal.api.AgroalDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a service at the primary of its PostgreSQL cluster, and reports why that server takes no writes. It has its own
 * thread and connection, because an outage blocks those of the pool.
 */
public final class PrimaryWatch implements AutoCloseable {

    /** The name of the task that checks the database. */
    public static final String TASK = "database";

    private static final Duration PERIOD = Duration.ofSeconds(1);

    /** Longer than the pauses of a busy machine. */
    private static final Duration MIN_STANDSTILL = Duration.ofSeconds(5);

    /** The queries read no table, so a server that is silent for longer is probably gone. */
    private static final Map<String, String> SESSION = Map.of("socketTimeout", "3");

    private static final Wait READ_ONLY =
            new Wait(Dependency.DATABASE, "the database is not writable: the server is a standby, or read-only");
    static final Wait NO_STANDBY = new Wait(
            Dependency.STANDBY,
            "commits wait for a synchronous standby: start it, or change synchronous_standby_names");

    private static final Logger LOG = Logger.getLogger(PrimaryWatch.class);

    private final Database database;
    private final AgroalDataSource pool;
    private final Progress progress;
    private final Task task;
    private final WriteSessions writes;
    private final WorkLoop loop;

    /** Owned by the loop's thread. */
    private @Nullable Connection session;

    /**
     * Prepares the watch of a database and its pool.
     *
     * @param lease of the service's replicas. A transaction may stand still for half of it
     */
    public PrimaryWatch(Database database, AgroalDataSource pool, Duration lease, Progress progress) {
        this.database = database;
        this.pool = pool;
        this.progress = progress;
        this.task = progress.task(TASK).withPatience(MIN_STANDSTILL.multipliedBy(2));
        this.writes =
                new WriteSessions(database.process(), Collections.max(List.of(MIN_STANDSTILL, lease.dividedBy(2))));
        this.loop = new WorkLoop(
                "primary-watch",
                PERIOD,
                PERIOD,
                () -> {
                    check();
                    Thread.sleep(PERIOD);
                },
                this::disconnect);
    }

    public void start() {
        loop.start();
    }

    void check() {
        Optional<Wait> trouble;
        try {
            trouble = examine();
        } catch (SQLException e) {
            trouble = Optional.of(new Wait(Dependency.DATABASE, "the database does not answer: " + e.getMessage()));
        }
        // Each further commit would leave a session behind that waits until the standby returns.
        database.refuseWrites(
                trouble.filter(NO_STANDBY::equals).map(Wait::detail).orElse(null));
        if (trouble.isPresent()) {
            task.waitsFor(trouble.get().dependency(), trouble.get().detail());
            progress.beginCommonWait(this, trouble.get());
            // The next connection may find a new primary, which closes all connections to this server.
            disconnect();
            return;
        }
        if (task.failure().isPresent()) {
            // Each broken connection would otherwise fail or delay one more call.
            pool.flush(AgroalDataSource.FlushMode.IDLE);
        }
        task.succeeded();
        progress.endCommonWait(this);
    }

    private Optional<Wait> examine() throws SQLException {
        // ServerList closes this session too, when another connection finds a new primary.
        if (session == null || session.isClosed()) {
            session = database.ownSession(SESSION);
        }
        Sql sql = new Sql(session);
        if (sql.number("SELECT 1 WHERE current_setting('transaction_read_only') = 'on'") == 1) {
            return Optional.of(READ_ONLY);
        }
        return writes.check(sql, progress.nowMillis()) ? Optional.of(NO_STANDBY) : Optional.empty();
    }

    private void disconnect() {
        try (Connection _ = session) {
            session = null;
        } catch (SQLException e) {
            LOG.debug("the connection was broken already", e);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
