package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Transfer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jboss.logging.Logger;

/** Signed transfers that wait for the {@link TransactionBroadcaster}. Thread-safe. */
public final class Outbox {

    /** {@code StalledTransferCheck} submits transfers that do not fit. */
    private static final int CAPACITY = 50_000;

    private static final Logger LOG = Logger.getLogger(Outbox.class);

    private final BlockingQueue<Transfer> queue = new LinkedBlockingQueue<>(CAPACITY);

    /** Queues transfers for submission. Never blocks. */
    public void add(List<Transfer> signed) {
        if (!signed.stream().allMatch(queue::offer)) {
            LOG.debug("the broadcast queue is full; the remaining transfers are submitted later");
        }
    }

    BlockingQueue<Transfer> queue() {
        return queue;
    }
}
