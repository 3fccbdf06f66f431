package dev.rensa.wallet.transfer;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Transactions of paying accounts that belong to no transfer.
 *
 * @param blockMillis the times of the blocks of those that count against daily limits
 * @param showsRollback whether the wallet learns from them that its database went back
 */
public record Forgotten(List<Transaction> transactions, Map<TransactionId, Long> blockMillis, boolean showsRollback) {
    public static final Forgotten NONE = new Forgotten(List.of(), Map.of(), false);

    /** The times of the blocks that have some transactions. */
    public static Map<TransactionId, Long> timesIn(List<Block> blocks, List<Transaction> transactions) {
        Set<TransactionId> ids = transactions.stream().map(Transaction::id).collect(Collectors.toSet());
        Map<TransactionId, Long> times = new HashMap<>();
        for (Block block : ids.isEmpty() ? List.<Block>of() : blocks) {
            block.transactions().stream()
                    .map(Transaction::id)
                    .filter(ids::contains)
                    .forEach(id -> times.put(id, block.header().timestampMillis()));
        }
        return times;
    }
}
