package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.RunOfBlocks;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.writer.ProgressMonitor;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the chain backwards to find the transaction that has used a nonce. The wallet needs that after an import of
 * keys, and after it has skipped blocks. The sender's unknown transactions on the way are stored. For the tracker thread.
 */
final class NonceSearch {

    /** These two limit how long new blocks wait. The next check continues. */
    private static final int BLOCKS_PER_STEP = 200;

    private static final int STEPS_PER_CHECK = 10;

    /** What is in memory together. */
    private static final long MAX_BYTES = 4 * 1024 * 1024;

    private record Wanted(PublicKey sender, long nonce) {}

    private final BlockHash network;
    private final ReconciliationStore store;
    private final Clock clock;
    private final RunOfBlocks.Reader reader;

    /** The highest block that is not searched yet. */
    private final Map<Wanted, Long> positions = new HashMap<>();

    private int steps;

    NonceSearch(BlockHash network, ReconciliationStore store, Clock clock, ProgressMonitor monitor) {
        this.network = network;
        this.store = store;
        this.clock = clock;
        this.reader = new RunOfBlocks.Reader(run -> run.bytes() >= MAX_BYTES, monitor::report);
    }

    void allowSteps() {
        steps = 0;
    }

    /** Forgets all other senders. */
    void retain(List<PublicKey> senders) {
        positions.keySet().removeIf(each -> !senders.contains(each.sender()));
    }

    /**
     * Empty while it is not found.
     *
     * @throws UnknownHistoryException if it may be in a block that no node has
     */
    Optional<Transaction> find(PublicKey sender, long nonce, CanonicalChain chain, long highest) {
        Wanted wanted = new Wanted(sender, nonce);
        while (steps < STEPS_PER_CHECK) {
            long last = Math.min(highest, positions.getOrDefault(wanted, highest));
            long first = firstOfStep(chain, last);
            steps++;
            Optional<Transaction> latest = read(sender, chain, first, last).stream()
                    .filter(each -> each.nonce() <= nonce)
                    .max(Comparator.comparingLong(Transaction::nonce));
            if (latest.isPresent() || first == 1) {
                positions.remove(wanted);
                return latest.filter(each -> each.nonce() == nonce);
            }
            positions.put(wanted, first - 1);
        }
        return Optional.empty();
    }

    /** The history of the nodes can end within a step. */
    private static long firstOfStep(CanonicalChain chain, long last) {
        long first = Math.max(1, last - BLOCKS_PER_STEP + 1);
        try {
            var _ = chain.block(first);
            return first;
        } catch (UnknownHistoryException e) {
            long readable = chain.firstReadable(first, last);
            if (readable > last) {
                throw e;
            }
            return readable;
        }
    }

    private List<Transaction> read(PublicKey sender, CanonicalChain chain, long first, long last) {
        List<Transaction> sent = new ArrayList<>();
        List<Block> run = reader.from(chain, first, last);
        while (!run.isEmpty()) {
            List<Transaction> own = run.stream()
                    .flatMap(block -> block.transactions().stream())
                    .filter(each -> each.sender().equals(sender))
                    .toList();
            List<Transaction> unknown = store.unrecorded(network, own);
            if (!unknown.isEmpty()) {
                store.addUnknown(unknown, Divergence.ahead(network, run, unknown, clock.millis()));
            }
            sent.addAll(own);
            run = reader.from(chain, run.getLast().height() + 1, last);
        }
        return sent;
    }
}
