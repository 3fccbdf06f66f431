package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.RunOfBlocks;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.writer.ProgressMonitor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the chain backwards to find the transaction that has used a transfer's nonce. The wallet needs that only if it
 * has not read that block before. For the tracker thread.
 */
final class NonceLookup {

    /** These two limit how long new blocks wait. The next check continues. */
    private static final int BLOCKS_PER_STEP = 200;

    private static final int STEPS_PER_CHECK = 10;

    /** What is in memory together. */
    private static final long MAX_BYTES = 4 * 1024 * 1024;

    private final RunOfBlocks.Reader reader;

    /** The highest block that is not searched yet. */
    private final Map<TransferId, Long> positions = new HashMap<>();

    private int steps;

    NonceLookup(ProgressMonitor monitor) {
        this.reader = new RunOfBlocks.Reader(run -> run.bytes() >= MAX_BYTES, monitor::report);
    }

    /** Allows further steps, and forgets the transfers that have ended. */
    void endCheck(Set<TransferId> open) {
        steps = 0;
        positions.keySet().retainAll(open);
    }

    /** Empty while it is not found. */
    Optional<Transaction> find(Transfer transfer, long nonce, CanonicalChain chain, long highest) {
        while (steps < STEPS_PER_CHECK) {
            steps++;
            long last = positions.getOrDefault(transfer.id(), highest);
            long first = Math.max(1, last - BLOCKS_PER_STEP + 1);
            Optional<Transaction> latest = latestUpTo(nonce, transfer.sender(), chain, first, last);
            if (latest.isPresent() || first == 1) {
                positions.remove(transfer.id());
                return latest.filter(each -> each.nonce() == nonce);
            }
            positions.put(transfer.id(), first - 1);
        }
        return Optional.empty();
    }

    private Optional<Transaction> latestUpTo(
            long nonce, PublicKey sender, CanonicalChain chain, long first, long last) {
        Optional<Transaction> latest = Optional.empty();
        List<Block> run = reader.from(chain, first, last);
        while (!run.isEmpty()) {
            latest = Stream.concat(latest.stream(), run.stream().flatMap(block -> block.transactions().stream()))
                    .filter(each -> each.sender().equals(sender) && each.nonce() <= nonce)
                    .max(Comparator.comparingLong(Transaction::nonce));
            run = reader.from(chain, run.getLast().height() + 1, last);
        }
        return latest;
    }
}
