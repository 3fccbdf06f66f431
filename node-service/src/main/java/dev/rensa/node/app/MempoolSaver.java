package dev.rensa.node.app;

import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Saves the mempool while the node runs, so that a crash loses little. The writer only copies the list of transactions,
 * and another thread writes the file. Writer thread only.
 */
final class MempoolSaver {

    private final BackgroundWork disk;
    private final LongSupplier changes;
    private final Supplier<List<Transaction>> waiting;
    private final Consumer<List<Transaction>> save;
    private long savedChanges;
    private boolean saving;

    /**
     * Creates an instance.
     *
     * @param changes a number that differs whenever the mempool does
     * @param waiting what is to be saved, asked on the writer thread
     * @param save called on the thread of {@code disk}
     */
    MempoolSaver(
            BackgroundWork disk,
            LongSupplier changes,
            Supplier<List<Transaction>> waiting,
            Consumer<List<Transaction>> save) {
        this.disk = disk;
        this.changes = changes;
        this.waiting = waiting;
        this.save = save;
    }

    /** Does nothing while the previous write lasts, so a slow disk does not collect copies of the mempool. */
    void saveIfChanged() {
        long now = changes.getAsLong();
        if (saving || now == savedChanges) {
            return;
        }
        List<Transaction> transactions = waiting.get();
        saving = true;
        disk.run(() -> {
            save.accept(transactions);
            return () -> {
                savedChanges = now;
                saving = false;
            };
        });
    }
}
