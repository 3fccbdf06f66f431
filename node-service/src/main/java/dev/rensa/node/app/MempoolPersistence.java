package dev.rensa.node.app;

import dev.rensa.node.app.thread.BackgroundThread;
import dev.rensa.node.app.thread.WriterThread;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Keeps the mempool across restarts. */
final class MempoolPersistence implements AutoCloseable {

    private final NodeLogic logic;
    private final WriterThread writer;
    private final MempoolFile file;
    private final MempoolRestore restore = new MempoolRestore();
    private final BackgroundThread disk;
    private final MempoolSaver saver;

    MempoolPersistence(MempoolFile file, NodeLogic logic, WriterThread writer) {
        this.logic = logic;
        this.writer = writer;
        this.file = file;
        this.disk = new BackgroundThread("rensa-mempool-file", writer);
        this.saver = new MempoolSaver(disk, logic.mempool::changes, this::transactions, file::save);
    }

    /**
     * A joining node has no accounts to validate transactions against. Until it has, they are kept for the next save.
     */
    void restore() {
        Executor joined = batch -> writer.execute(() -> logic.core.whenJoined(() -> writer.execute(batch)));
        restore.begin(file.load(), joined, logic.core::submit);
    }

    /** Requests a save. It waits while the writer's queue is full. From any thread. */
    void saveSoon() {
        try {
            writer.execute(saver::saveIfChanged);
        } catch (RejectedExecutionException _) {
            // The node is stopping, and the writer's last task saves the mempool.
        }
    }

    /** The writer's last task. */
    void saveLast() {
        file.saveLast(transactions());
    }

    private List<Transaction> transactions() {
        return restore.with(logic.mempool.snapshotForSaving());
    }

    @Override
    public void close() {
        disk.close();
    }
}
