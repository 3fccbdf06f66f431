package dev.rensa.explorer.app;

import dev.rensa.explorer.api.live.LiveNetwork;
import dev.rensa.explorer.history.Recorder;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.service.database.DatabaseException;
import jakarta.inject.Singleton;
import org.jboss.logging.Logger;

/** Writes history to the database and deletes expired entries. A database failure is logged once. */
@Singleton
class HistoryWriter {

    private static final Logger LOG = Logger.getLogger(HistoryWriter.class);

    private final Recorder recorder;
    private final LiveNetwork live;
    private final TreeTracker tree;
    private boolean failing;

    HistoryWriter(Recorder recorder, LiveNetwork live, TreeTracker tree) {
        this.recorder = recorder;
        this.live = live;
        this.tree = tree;
    }

    synchronized void write() {
        attempt(recorder::write);
    }

    /** Flushes all buffered history at shutdown. */
    synchronized void writeAll() {
        attempt(recorder::writeAll);
    }

    synchronized void keyframe() {
        live.keyframe(tree.agreement());
        attempt(recorder::forget);
    }

    private void attempt(Runnable work) {
        try {
            work.run();
            failing = false;
        } catch (DatabaseException e) {
            if (!failing) {
                LOG.error("Could not store the history. Events are buffered until the buffer is full", e);
                failing = true;
            }
        }
    }
}
