package dev.rensa.explorer.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The lease for writing the index and the history. On SQLite the single process always holds it. On PostgreSQL it is a
 * row that each write renews, and another explorer takes it when it expires. Every write, except a requested rebuild,
 * first updates and thus locks the row. An explorer that lost the lease during a pause therefore detects that before it
 * writes. Only the database's clock is used. Thread-safe.
 */
public final class WriterLease {

    /** The lease is renewed or checked after a quarter of its duration, which allows for a slow response. */
    private static final int CHECKS_PER_LEASE = 4;

    private static final String RENEW = "UPDATE index_writer SET expires_at = ? + {now} WHERE id = 1 AND holder = ?";

    private static final String SELECT_HOLDER =
            "SELECT holder, expires_at < {now} AS expired FROM index_writer WHERE id = 1";

    private static final String ACQUIRE = """
            INSERT INTO index_writer (id, holder, expires_at) VALUES (1, ?, ? + {now})
            ON CONFLICT (id) DO UPDATE SET holder = excluded.holder, expires_at = excluded.expires_at
            WHERE index_writer.expires_at < {now}
            """;

    private final Database database;
    private final long leaseMillis;
    private final LongSupplier nanoClock;
    private final String me = UUID.randomUUID().toString();

    private volatile boolean held;
    private volatile boolean closed;

    /**
     * Increases with each attempt to acquire a lease that this explorer did not hold last, because the outcome of a
     * failed attempt is unknown.
     */
    private long term;

    private boolean checked;
    private long checkedNanos;

    /** The failure of the last check; null if the writer is known. */
    private @Nullable DatabaseException unknown;

    private record Holder(String id, boolean expired) {}

    /**
     * Creates a lease that is not acquired yet.
     *
     * @param lease how long a holder may be silent
     * @param nanoClock measures durations
     */
    public WriterLease(Database database, Duration lease, LongSupplier nanoClock) {
        this.database = database;
        this.leaseMillis = lease.toMillis();
        this.nanoClock = nanoClock;
    }

    /** Whether this explorer last knew itself to be the writer. It never waits, because metrics must answer during an outage. */
    public boolean isHeld() {
        return !closed && (held || !database.isShared());
    }

    /**
     * Whether this explorer may write. Checks the database periodically and acquires the lease if it is free.
     *
     * @throws DatabaseException after a failed check, until one succeeds; a failure does not mean that another
     *     explorer is the writer
     */
    public synchronized boolean isMine() {
        if (closed || !database.isShared()) {
            return !closed;
        }
        long now = nanoClock.getAsLong();
        if (!checked || now - checkedNanos >= leaseMillis * 1_000_000 / CHECKS_PER_LEASE) {
            // Also applies if the check fails, so that a failing database is not queried continuously.
            checked = true;
            checkedNanos = now;
            check();
        } else if (unknown != null) {
            throw new DatabaseException("could not determine which explorer writes to the database", unknown);
        }
        return held;
    }

    private void check() {
        try {
            held = checkOrAcquire();
            unknown = null;
        } catch (DatabaseException e) {
            held = false;
            unknown = e;
            throw e;
        }
    }

    /** A read does not wait for the row lock. The row is written only if the lease can be acquired or renewed. */
    private boolean checkOrAcquire() {
        List<Holder> holders = database.query(
                SELECT_HOLDER.replace("{now}", database.dialect().nowMillis()),
                row -> new Holder(row.getString("holder"), row.getBoolean("expired")));
        boolean mayTake = holders.isEmpty()
                || holders.getFirst().expired()
                || holders.getFirst().id().equals(me);
        return mayTake && database.writeAndGet(this::renewOrAcquire);
    }

    private boolean renewOrAcquire(Sql sql) throws SQLException {
        if (renewed(sql)) {
            return true;
        }
        term++;
        return sql.update(ACQUIRE.replace("{now}", database.dialect().nowMillis()), me, leaseMillis) == 1;
    }

    /** Changes when another one may have written since this explorer held the right before. */
    public synchronized long term() {
        return term;
    }

    /**
     * Renews the lease within a write. Returns false if another explorer holds it, and nothing may be written then. The
     * write now holds the row lock and must not call this object again, because other threads wait here for the row.
     */
    public synchronized boolean renew(Sql sql) throws SQLException {
        if (closed || !database.isShared()) {
            return !closed;
        }
        held = renewed(sql);
        unknown = null;
        return held;
    }

    /** Renews the lease for a write bound to a term. Also returns false if the term has ended. */
    public synchronized boolean renew(Sql sql, long expectedTerm) throws SQLException {
        return renew(sql) && term == expectedTerm;
    }

    private boolean renewed(Sql sql) throws SQLException {
        return sql.update(RENEW.replace("{now}", database.dialect().nowMillis()), leaseMillis, me) == 1;
    }

    /**
     * Releases the lease permanently at shutdown, so that another explorer need not wait for it to expire. Tasks that
     * still run can no longer write.
     */
    public synchronized void release() {
        closed = true;
        if (held && database.isShared()) {
            held = false;
            database.update("DELETE FROM index_writer WHERE holder = ?", me);
        }
    }
}
