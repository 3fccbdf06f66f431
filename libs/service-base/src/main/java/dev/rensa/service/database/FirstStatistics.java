package dev.rensa.service.database;

import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * Lets PostgreSQL analyse a new table after its first rows, which autovacuum does up to a minute later. Without
 * statistics, it may check a foreign key through an index that has only the key's first column. Each check then reads
 * the whole table. Thread-safe.
 */
public final class FirstStatistics {

    /** Enough to show which columns have only one value. */
    static final int ROWS = 100;

    private static final Logger LOG = Logger.getLogger(FirstStatistics.class);

    private final Database database;
    private final String table;
    private final AtomicLong added = new AtomicLong();

    public FirstStatistics(Database database, String table) {
        this.database = database;
        this.table = table;
    }

    /** Call it after a commit. It never fails, because the rows are stored already. */
    public void added(int rows) {
        long before = added.getAndAdd(rows);
        if (!database.isShared() || before >= ROWS || before + rows < ROWS) {
            return;
        }
        try {
            if (database.number("SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND reltuples <= 0", table) == 1) {
                database.write(sql -> sql.execute("ANALYZE (SKIP_LOCKED) " + table));
            }
        } catch (DatabaseException e) {
            LOG.debugf(e, "the analysis of %s is left to autovacuum", table);
        }
    }
}
