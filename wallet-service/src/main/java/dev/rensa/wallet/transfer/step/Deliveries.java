package dev.rensa.wallet.transfer.step;

import dev.rensa.protocol.crypto.TransactionId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Transactions that nodes have taken, and whose step {@code submitted} is not recorded yet. Thread-safe. */
public final class Deliveries {

    private final Map<TransactionId, Integer> nodeCounts = new ConcurrentHashMap<>();

    public void add(TransactionId transaction, int nodes) {
        nodeCounts.put(transaction, nodes);
    }

    /** The number of nodes that took a transaction. The caller records the step, so only the first one gets it. */
    public Optional<Integer> take(TransactionId transaction) {
        return Optional.ofNullable(nodeCounts.remove(transaction));
    }
}
