package dev.rensa.explorer.history;

import dev.rensa.explorer.passport.TransactionObservation;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import java.util.List;
import java.util.Map;

/**
 * History to store in one database transaction.
 *
 * @param id identifies the batch, so that it is stored only once
 * @param timeMillis now
 * @param blocks new ones, and those that arrived at more nodes since
 * @param stamps those that came since
 */
public record HistoryBatch(
        String id,
        BlockHash network,
        long timeMillis,
        List<PublishedEvent> events,
        List<TreeBlock> blocks,
        Map<TransactionId, List<TransactionObservation>> stamps) {

    boolean isEmpty() {
        return events.isEmpty() && blocks.isEmpty() && stamps.isEmpty();
    }

    int stampCount() {
        return stamps.values().stream().mapToInt(List::size).sum();
    }
}
