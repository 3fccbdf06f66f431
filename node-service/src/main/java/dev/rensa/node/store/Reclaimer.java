package dev.rensa.node.store;

import dev.rensa.node.chain.storage.Column;
import java.util.List;
import java.util.Map;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Compacts the tables of blocks on a thread of its own. A deletion only adds a marker, and RocksDB would remove the data
 * whenever its other writes happen to reach it. Thread-safe.
 */
final class Reclaimer {

    private static final Logger LOG = Logger.getLogger(Reclaimer.class);

    private final RocksDB database;
    private final Map<Column, ColumnFamilyHandle> families;
    private final CompactRangeOptions options =
            new CompactRangeOptions().setExclusiveManualCompaction(false).setCanceled(false);

    /** Guarded by this. */
    private @Nullable Thread running;

    private boolean isRequested;
    private boolean isClosed;

    Reclaimer(RocksDB database, Map<Column, ColumnFamilyHandle> families) {
        this.database = database;
        this.families = families;
    }

    /** A request during a run causes one more run. */
    synchronized void request() {
        isRequested = true;
        if (running == null && !isClosed) {
            running = Thread.ofPlatform().name("rensa-reclaim").daemon().start(this::run);
        }
    }

    private synchronized boolean takeRequest() {
        boolean isDue = isRequested && !isClosed;
        isRequested = false;
        if (!isDue) {
            running = null;
            notifyAll();
        }
        return isDue;
    }

    private void run() {
        while (takeRequest()) {
            try (FlushOptions waiting = new FlushOptions()) {
                // The log is deleted only when no table needs it.
                database.flush(waiting, List.copyOf(families.values()));
                for (var family : families.entrySet()) {
                    if (family.getKey() != Column.ACCOUNTS) {
                        database.compactRange(family.getValue(), null, null, options);
                    }
                }
            } catch (RocksDBException | RuntimeException e) {
                if (!options.canceled()) {
                    LOG.warnf("The space of deleted blocks was not reclaimed: %s", DiskErrors.advice(e));
                }
            }
        }
    }

    /** Cancels a run, and returns when the database is no longer used. */
    synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        options.setCanceled(true);
        boolean wasInterrupted = false;
        while (running != null) {
            try {
                wait();
            } catch (InterruptedException e) {
                // Closing the database under the compaction would end the process.
                wasInterrupted = true;
            }
        }
        options.close();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
