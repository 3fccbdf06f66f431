package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Packs old payments, or unpacks all if packing is switched off. Each step is one transaction, so it can stop at any
 * time, and several replicas can do it at once. One thread at a time calls it.
 */
public final class HistoryPacker {
    private static final Logger LOG = Logger.getLogger(HistoryPacker.class);

    /** Of each second, so that a long history leaves time for payments. */
    private static final Duration ROUND = Duration.ofMillis(400);

    private static final int SEGMENTS_PER_STEP = 8;

    private final Database database;
    private final Duration age;
    private final Clock clock;
    private final Deque<PackingPass> passes = new ArrayDeque<>();
    private long nextPassMillis;

    /**
     * Creates a packer.
     *
     * @param age how long a payment is final before it is packed, and the time between two passes
     */
    public HistoryPacker(Database database, Duration age, Clock clock) {
        this.database = database;
        this.age = age;
        this.clock = clock;
    }

    /** Takes steps until there is nothing to do, or its time is up. */
    public void round() {
        long start = System.nanoTime();
        try {
            boolean hasMore = true;
            while (hasMore && System.nanoTime() - start < ROUND.toNanos()) {
                hasMore = step();
            }
        } catch (DatabaseException e) {
            LOG.warnf("Could not pack or unpack payments, and will try again: %s", e.getMessage());
        }
    }

    /** Returns whether there is more to do now. */
    public boolean step() {
        if (!database.snapshot(PackingSwitch::isEnabled)) {
            passes.clear();
            return !database.snapshot(PackingSwitch::admitsOlderVersions) && unpackSome();
        }
        long now = clock.millis();
        if (passes.isEmpty() && now >= nextPassMillis) {
            nextPassMillis = now + age.toMillis();
            for (PaymentKind kind : PaymentKind.values()) {
                passes.add(new PackingPass(database, kind, now - age.toMillis()));
            }
        }
        PackingPass pass = passes.peek();
        if (pass != null && !pass.step()) {
            LOG.info("Payments are not packed while a replica of an older version is running");
            passes.clear();
        }
        passes.removeIf(PackingPass::isOver);
        return !passes.isEmpty();
    }

    private boolean unpackSome() {
        boolean hasMore = database.writeAndGet(this::unpackFirst);
        if (!hasMore) {
            LOG.info("All payments are unpacked: older versions can use the database");
        }
        return hasMore;
    }

    private boolean unpackFirst(Sql sql) throws SQLException {
        Segments segments = new Segments(sql, database.dialect());
        segments.lock();
        List<Integer> some =
                sql.query("SELECT id FROM packed_segment ORDER BY id LIMIT " + SEGMENTS_PER_STEP, row -> row.getInt(1));
        segments.unpack(some);
        if (some.isEmpty()) {
            PackingSwitch.admitOlderVersions(sql);
        }
        return !some.isEmpty();
    }
}
