package dev.rensa.node.app;

import dev.rensa.node.mempool.Admission;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Submits a saved mempool to the node again. It tracks the transactions that are not validated yet, so that they are
 * saved again if the node stops early. Thread-safe.
 */
final class MempoolRestore {

    /** Transactions per batch. A batch takes the writer a few milliseconds. */
    private static final int BATCH = 2_000;

    private static final Logger LOG = Logger.getLogger(MempoolRestore.class);

    private final Queue<List<Transaction>> unvalidated = new ConcurrentLinkedQueue<>();

    /**
     * Offers all of them, in order.
     *
     * @param writer runs the offers on the writer thread, once the accounts are available
     * @param submit called by it; answers later
     */
    void begin(
            List<Transaction> saved, Executor writer, BiConsumer<List<Transaction>, Consumer<List<Admission>>> submit) {
        for (int start = 0; start < saved.size(); start += BATCH) {
            unvalidated.add(saved.subList(start, Math.min(start + BATCH, saved.size())));
        }
        List.copyOf(unvalidated)
                .forEach(batch ->
                        writer.execute(() -> submit.accept(batch, admissions -> onValidated(batch, admissions))));
    }

    private void onValidated(List<Transaction> batch, List<Admission> admissions) {
        unvalidated.remove(batch);
        long taken = admissions.stream()
                .filter(admission -> !(admission instanceof Admission.Refused))
                .count();
        LOG.infof("Restored %d of %d saved transactions", taken, admissions.size());
    }

    /** The transactions to save: those in the mempool, followed by the restored ones that are not validated yet. */
    List<Transaction> with(List<Transaction> waiting) {
        if (unvalidated.isEmpty()) {
            return waiting;
        }
        return Stream.concat(waiting.stream(), unvalidated.stream().flatMap(List::stream))
                .distinct()
                .toList();
    }
}
