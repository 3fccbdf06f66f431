package dev.rensa.explorer.app;

import dev.rensa.explorer.api.live.LiveNetwork;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexProgress;
import dev.rensa.explorer.index.IndexStore;
import dev.rensa.protocol.crypto.BlockHash;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The one thread that writes the index. */
@Singleton
class IndexLoop implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(IndexLoop.class);

    /** Polling interval for a new head. Users do not notice this delay, and a poll costs three primary-key reads. */
    private static final long POLL_INTERVAL_MILLIS = 200;

    /** How long shutdown waits for the current batch. The database rolls back a batch that takes longer. */
    private static final long STOP_SECONDS = 5;

    /** The deepest reorganisation takes a minute. A step that exceeds this limit indicates a hung thread. */
    private static final long LONGEST_STEP_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final ChainIndexer indexer;
    private final IndexStore store;
    private final LiveNetwork live;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("index").daemon().factory());

    /** Owned by the index thread. */
    private @Nullable BlockHash published;

    /** Owned by the index thread. */
    private boolean failing;

    /** Owned by the index thread. */
    private boolean blocked;

    private volatile long steppedNanos = System.nanoTime();

    IndexLoop(ChainIndexer indexer, IndexStore store, LiveNetwork live) {
        this.indexer = indexer;
        this.store = store;
        this.live = live;
    }

    void start() {
        var _ = thread.scheduleWithFixedDelay(
                this::catchUp, POLL_INTERVAL_MILLIS, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void catchUp() {
        try {
            boolean more = true;
            while (more && !thread.isShutdown()) {
                steppedNanos = System.nanoTime();
                more = indexer.step();
                publishHeight();
            }
            if (failing) {
                LOG.info("Indexing resumed");
                failing = false;
            }
            warnIfBlocked();
        } catch (RuntimeException | Error e) {
            // Log once, because an unavailable database is retried five times per second.
            if (!failing) {
                LOG.error("Indexing failed and will be retried", e);
                failing = true;
            }
        }
    }

    /** Log once until the index advances, because the node is polled five times per second. */
    private void warnIfBlocked() {
        Optional<String> obstacle = indexer.obstacle();
        IndexProgress progress = indexer.progress();
        if (obstacle.isPresent() && !blocked) {
            LOG.warnf(
                    "The index stays at height %d of %d: %s",
                    progress.height(), progress.targetHeight(), obstacle.get());
            blocked = true;
        } else if (obstacle.isEmpty() && progress.state() != IndexProgress.State.WAITING) {
            blocked = false;
        }
    }

    /** Whether the loop is running steps, including failed ones. */
    boolean isAlive() {
        return System.nanoTime() - steppedNanos < LONGEST_STEP_NANOS;
    }

    private void publishHeight() {
        IndexCursor cursor = store.cursor().orElse(null);
        if (cursor != null && !cursor.hash().equals(published)) {
            published = cursor.hash();
            live.indexed(cursor.height(), cursor.hash().toHex());
        }
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
