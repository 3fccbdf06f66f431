package dev.rensa.node.app;

import dev.rensa.node.chain.BackgroundWork;
import dev.rensa.node.peer.Timers;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Saves the mempool periodically, so that a crash loses little. The writer only copies the list of transactions, and
 * another thread writes the file. The next interval starts after the write. An unchanged mempool is not written again.
 */
final class MempoolSaver {
    /** With this interval, a full and changing mempool of the default size causes about 6 MB of writes per second. */
    static final long PAUSE_MILLIS = 10_000;

    private final Timers timers;
    private final BackgroundWork disk;
    private final LongSupplier changes;
    private final Supplier<List<Transaction>> waiting;
    private final Consumer<List<Transaction>> save;
    private long savedChanges;

    /**
     * Creates an instance.
     *
     * @param changes a number that differs whenever the mempool does
     * @param waiting what is to be saved, asked on the writer thread
     * @param save called on the thread of {@code disk}
     */
    MempoolSaver(
            Timers timers,
            BackgroundWork disk,
            LongSupplier changes,
            Supplier<List<Transaction>> waiting,
            Consumer<List<Transaction>> save) {
        this.timers = timers;
        this.disk = disk;
        this.changes = changes;
        this.waiting = waiting;
        this.save = save;
    }

    /** Starts saving. Call it once. */
    void begin() {
        timers.after(PAUSE_MILLIS, this::look);
    }

    private void look() {
        long now = changes.getAsLong();
        if (now == savedChanges) {
            begin();
            return;
        }
        List<Transaction> transactions = waiting.get();
        disk.run(() -> {
            save.accept(transactions);
            return () -> {
                savedChanges = now;
                begin();
            };
        });
    }
}
