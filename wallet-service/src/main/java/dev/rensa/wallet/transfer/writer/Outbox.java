package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/** Signed transfers that wait for the {@link TransactionBroadcaster}. Thread-safe. */
public final class Outbox {

    /** {@code StalledTransferCheck} submits transfers that do not fit. */
    private static final int CAPACITY = 50_000;

    private static final Logger LOG = Logger.getLogger(Outbox.class);

    private final BlockingQueue<Transfer> queue = new LinkedBlockingQueue<>(CAPACITY);
    private final AtomicLong handled = new AtomicLong();
    private final SecondCopies copies = new SecondCopies();
    private long added;

    /** Queues transfers for submission. Never waits for room. */
    public synchronized void add(List<Transfer> signed) {
        for (Transfer transfer : signed) {
            if (!queue.offer(transfer)) {
                LOG.debug("the broadcast queue is full; the remaining transfers are submitted later");
                return;
            }
            added++;
        }
    }

    /** A condition that holds once the submission of every transfer that was queued so far has ended. */
    synchronized BooleanSupplier drained() {
        long due = added;
        return () -> handled.get() >= due;
    }

    public SecondCopies copies() {
        return copies;
    }

    void handled(int transfers) {
        handled.addAndGet(transfers);
    }

    BlockingQueue<Transfer> queue() {
        return queue;
    }
}
