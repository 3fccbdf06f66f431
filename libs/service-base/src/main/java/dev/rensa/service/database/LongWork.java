package dev.rensa.service.database;

import dev.rensa.service.loop.WorkLoop;
import io.agroal.api.AgroalDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Watches the PostgreSQL server of a migration, a backup or a restore. Their statements may be silent for many minutes,
 * so a socket's timeout cannot tell a busy server from a lost one. A new connection every two seconds can.
 */
public final class LongWork {

    private static final Duration PERIOD = Duration.ofSeconds(2);

    /** For a server without a successor. Longer than a failover, and than the pauses of a busy machine. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private static final int MAX_ATTEMPTS = 3;

    /** The SQL states of a connection that broke, and of a server that shut down or crashed. */
    private static final Set<String> LOST = Set.of("08003", "08006", "57P01", "57P02");

    private static final String WAITS_FOR_STANDBY =
            "SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = current_database()";

    private static final Logger LOG = Logger.getLogger(LongWork.class);

    private final AgroalDataSource pool;
    private final ServerList servers;
    private final Duration maxSilence;

    /** Work on the database. */
    @FunctionalInterface
    public interface Work<E extends Exception> {
        void run() throws E;
    }

    /** Takes the pool whose URL the work uses. */
    public LongWork(AgroalDataSource pool) {
        this(pool, MAX_SILENCE);
    }

    LongWork(AgroalDataSource pool, Duration maxSilence) {
        this.pool = pool;
        this.servers = ServerList.of(FailoverDriver.urlOf(pool));
        this.maxSilence = maxSilence;
    }

    /** Runs the work. Its statements fail when their server is replaced, or has been silent for a minute. */
    public <E extends Exception> void once(Work<E> work) throws E {
        Probes probes = new Probes();
        try (WorkLoop loop = new WorkLoop("server-watch", PERIOD, PERIOD, probes::next)) {
            loop.start();
            work.run();
        }
    }

    /** Like {@link #once}, but begins the work again after such a failure, and after a crash or a switchover. */
    public <E extends Exception> void repeatable(Work<E> work) throws E {
        for (int attempt = 1; ; attempt++) {
            int closings = servers.closings();
            try {
                once(work);
                return;
            } catch (Exception e) {
                boolean isLost = servers.closings() != closings || hasLostConnection(e);
                if (!isLost || attempt == MAX_ATTEMPTS || !awaitPrimary()) {
                    throw e;
                }
                LOG.warn("The database server was lost in the middle of the work. Beginning again");
                pool.flush(AgroalDataSource.FlushMode.IDLE);
            }
        }
    }

    private static boolean hasLostConnection(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(
                        cause -> cause instanceof SQLException sql && LOST.contains(String.valueOf(sql.getSQLState())));
    }

    /** A promotion takes longer than all attempts would. */
    private boolean awaitPrimary() {
        long start = System.nanoTime();
        try {
            while (!findsPrimary()) {
                if (System.nanoTime() - start >= maxSilence.toNanos()) {
                    return false;
                }
                Thread.sleep(PERIOD);
            }
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean findsPrimary() {
        try {
            servers.connect(probeSettings()).close();
            return true;
        } catch (SQLException e) {
            LOG.debug("no server takes the work yet", e);
            return false;
        }
    }

    private Properties probeSettings() throws SQLException {
        Properties settings = FailoverDriver.settings(FailoverDriver.urlOf(pool), FailoverDriver.propertiesOf(pool));
        settings.setProperty("socketTimeout", "3");
        return settings;
    }

    /** Owned by the loop's thread. */
    private final class Probes {

        private final Map<String, Long> silentSinceNanos = new HashMap<>();
        private int probesWithWaitingCommit;

        void next() throws InterruptedException {
            Thread.sleep(PERIOD);
            List<String> inUse = servers.inUse();
            silentSinceNanos.keySet().retainAll(inUse);
            try {
                Properties settings = probeSettings();
                for (String server : inUse) {
                    if (!isWritable(server, settings)) {
                        // If this finds a new primary, the connections to the former one are closed.
                        servers.connect(settings).close();
                    }
                }
            } catch (SQLException e) {
                LOG.debug("no other server takes the work yet", e);
            }
        }

        private boolean isWritable(String server, Properties settings) {
            try {
                ServerSession probe = servers.open(server, settings);
                silentSinceNanos.remove(server);
                try {
                    servers.notePrimary(probe);
                    noteCommits(new Sql(probe.connection()).number(WAITS_FOR_STANDBY) > 0);
                } finally {
                    probe.close();
                }
                return probe.isWritable();
            } catch (SQLException e) {
                if (ServerSession.isUnanswered(e)) {
                    noteSilence(server);
                } else {
                    silentSinceNanos.remove(server);
                }
                return false;
            }
        }

        /** Any commit waits for a moment, so only several probes in a row are worth a line. */
        private void noteCommits(boolean isWaiting) {
            probesWithWaitingCommit = isWaiting ? probesWithWaitingCommit + 1 : 0;
            if (probesWithWaitingCommit == 3) {
                LOG.warn(PrimaryWatch.NO_STANDBY.detail());
            }
        }

        /** A pooler is silent too while the work holds all its sessions, so its connections stay. */
        private void noteSilence(String server) {
            long now = System.nanoTime();
            if (now - silentSinceNanos.computeIfAbsent(server, _ -> now) >= maxSilence.toNanos()
                    && servers.cut(each -> each.isDirect() && each.server().equals(server)) > 0) {
                LOG.warnf("Gave up the database server %s after %s s of silence", server, maxSilence.toSeconds());
            }
        }
    }
}
