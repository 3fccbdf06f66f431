package dev.rensa.service.database;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Finds the write transactions of all replicas on a PostgreSQL database, and handles those that stand still. Each
 * transaction marks itself with a shared advisory lock, which blocks nobody and also works through a pooler. Sessions of
 * people, dumps and migrations have no mark, and are never ended. One thread at a time.
 */
final class WriteSessions {

    /** "rnsa" in ASCII. The lock's second number names the process. */
    private static final int MARK = 0x726e7361;

    private static final String MARKED = " FROM pg_locks JOIN pg_stat_activity USING (pid)"
            + " WHERE locktype = 'advisory' AND classid = " + MARK + " AND objsubid = 2"
            + " AND datname = current_database()";

    private static final Logger LOG = Logger.getLogger(WriteSessions.class);

    private final int ownProcess;
    private final long limitMillis;
    private final Map<Waiting, Long> sinceMillis = new HashMap<>();

    /** One wait of a session, for its client or for the standby. The next statement has another {@code changedAt}. */
    private record Waiting(int session, int process, String changedAt, boolean isForStandby) {}

    /** Takes the time after which a transaction counts as standing still. */
    WriteSessions(int ownProcess, Duration limit) {
        this.ownProcess = ownProcess;
        this.limitMillis = limit.toMillis();
    }

    /** The statement with which a transaction marks itself. */
    static String mark(int process) {
        return "SELECT pg_advisory_xact_lock_shared(" + MARK + ", " + process + ")";
    }

    /**
     * Ends the transactions of frozen replicas. PostgreSQL's own timeouts do not cover a client that stops in the middle
     * of a batch.
     *
     * @return whether commits stand still because of the synchronous standby
     */
    boolean check(Sql sql, long nowMillis) throws SQLException {
        List<Waiting> waiting = sql.query(
                "SELECT pid, objid, CAST(state_change AS TEXT), wait_event = 'SyncRep'" + MARKED
                        + " AND (wait_event_type = 'Client' OR wait_event = 'SyncRep') AND state_change IS NOT NULL",
                row -> new Waiting(row.getInt(1), row.getInt(2), row.getString(3), row.getBoolean(4)));
        sinceMillis.keySet().retainAll(waiting);
        List<Waiting> still = waiting.stream()
                .filter(each -> nowMillis - sinceMillis.computeIfAbsent(each, _ -> nowMillis) >= limitMillis)
                .toList();
        for (Waiting each : still) {
            if (!each.isForStandby() && each.process() != ownProcess) {
                endTransactionsOf(sql, each);
            }
        }
        return still.stream().anyMatch(Waiting::isForStandby);
    }

    /**
     * Transactions that wait for a lock end too, because each would take the lock in turn and stand still again. A commit
     * that waits for the standby must never be ended: the primary would show its rows, and a failover would lose them.
     */
    private static void endTransactionsOf(Sql sql, Waiting frozen) throws SQLException {
        int ended = sql.query(
                        "SELECT pg_terminate_backend(pid)" + MARKED + " AND objid = " + frozen.process()
                                + " AND (wait_event_type = 'Lock' OR (wait_event_type = 'Client' AND pid = ? AND CAST(state_change AS TEXT) = ?))",
                        _ -> true,
                        frozen.session(),
                        frozen.changedAt())
                .size();
        LOG.warnf("Another replica stands still in the middle of a write. Ended %s of its transactions", ended);
    }
}
