package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.RunOfBlocks;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.BackgroundQueue;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Divergence;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Reads the chain backwards to find the transaction that has used a nonce. The wallet searches after an import of keys,
 * and after it has skipped blocks. The search stores each forgotten transaction of the sender that it passes, and its
 * position, so that it goes on after a restart.
 *
 * <p>The blocks are read in the background, so that new blocks do not wait. The tracker thread owns this object and
 * stores the results, so that no write can cross a restore.
 */
final class NonceSearch {

    private static final int BLOCKS_PER_STEP = 200;

    /** The most steps of one background read. Another search then has its turn, and a failure loses only this read. */
    private static final int STEPS_PER_READ = 50;

    /** The most concurrent reads, and the most reads that one check begins. */
    private static final int MAX_READS = 10;

    /**
     * The most transactions that one check stores, because payments wait for that write. A read ends when it has as
     * many.
     */
    private static final int MAX_STORED = 2_000;

    /** The most bytes of blocks that a read holds in memory. */
    private static final long MAX_BYTES = 4 * 1024 * 1024;

    private record Wanted(PublicKey sender, long nonce) {}

    private record Sent(Transaction transaction, BlockHeader block) {}

    /**
     * The result of a read.
     *
     * @param unstored the sender's transactions. The tracker thread removes those that it has stored
     * @param latest the transaction with the highest nonce up to the wanted nonce
     */
    private record Read(long lowest, List<Sent> unstored, Optional<Transaction> latest) {

        boolean endsSearch() {
            return latest.isPresent() || lowest == 1;
        }
    }

    private final BlockHash network;
    private final ChainStore chainStore;
    private final ForgottenStore store;
    private final Clock clock;
    private final RunOfBlocks.Reader reader;

    private final Map<Wanted, CompletableFuture<Read>> reads = new HashMap<>();
    private final BackgroundQueue background;
    private int begun;
    private int stored;

    NonceSearch(BlockHash network, ChainStore chainStore, ForgottenStore store, Clock clock, Executor executor) {
        this.network = network;
        this.chainStore = chainStore;
        this.store = store;
        this.clock = clock;
        this.background = new BackgroundQueue(executor);
        this.reader = new RunOfBlocks.Reader(run -> run.bytes() >= MAX_BYTES, () -> {});
    }

    void resetLimits() {
        begun = 0;
        stored = 0;
    }

    /** Drops the reads of all other senders. Their stored positions stay. */
    void retain(List<PublicKey> senders) {

        reads.keySet().removeIf(each -> !senders.contains(each.sender()));
    }

    /**
     * Continues a search. The result is empty until the transaction is found.
     *
     * @throws UnknownHistoryException if the transaction may be in a block that no node has
     */
    Optional<Transaction> find(PublicKey sender, long nonce, CanonicalChain chain, long highest) {
        Wanted wanted = new Wanted(sender, nonce);
        while (true) {
            if (!reads.containsKey(wanted) && hasRoom()) {
                long last = Math.min(
                        highest, store.searchPosition(network, sender, nonce).orElse(highest));
                CanonicalChain own = chain.copy();
                begun++;
                reads.put(wanted, background.add(() -> readBack(wanted, own, last)));
            }
            CompletableFuture<Read> reading = reads.get(wanted);
            if (reading == null || !reading.isDone()) {
                return Optional.empty();
            }
            reads.remove(wanted);
            Read read = BackgroundQueue.resultOf(reading);
            storeSome(read.unstored());
            if (!read.unstored().isEmpty()) {
                reads.put(wanted, reading);
                return Optional.empty();
            }
            if (read.endsSearch()) {
                store.endSearches(network, sender, nonce);
                return read.latest().filter(each -> each.nonce() == nonce);
            }
            store.setSearchPosition(network, sender, nonce, read.lowest() - 1);
        }
    }

    private boolean hasRoom() {
        return begun < MAX_READS
                && reads.values().stream().filter(each -> !each.isDone()).count() < MAX_READS;
    }

    /**
     * Stores the highest nonces first, so the wanted nonce stays unexplained until all later transactions are stored.
     */
    private void storeSome(List<Sent> unstored) {
        List<Sent> some = unstored.subList(Math.max(0, unstored.size() - (MAX_STORED - stored)), unstored.size());
        stored += some.size();
        List<Transaction> transactions = some.stream().map(Sent::transaction).toList();
        List<Transaction> forgotten = chainStore.unrecorded(network, transactions);
        if (!forgotten.isEmpty()) {
            BlockHeader first =
                    some.get(transactions.indexOf(forgotten.getFirst())).block();
            Map<TransactionId, Long> times = some.stream()
                    .collect(Collectors.toMap(
                            each -> each.transaction().id(),
                            each -> each.block().timestampMillis()));
            store.add(forgotten, times, Divergence.ahead(network, first, forgotten, clock.millis()));
        }
        some.clear();
    }

    /** In the background. */
    private Read readBack(Wanted wanted, CanonicalChain chain, long highest) {
        List<Sent> sent = new ArrayList<>();
        for (long last = highest, step = 1; ; step++) {
            long first;
            try {
                first = firstOfStep(chain, last);
                sent.addAll(0, read(wanted.sender(), chain, first, last));
            } catch (UnknownHistoryException e) {
                if (last == highest) {
                    throw e;
                }
                // The next read meets the missing block, after these transactions are stored.
                return new Read(last + 1, sent, Optional.empty());
            }
            Read read = new Read(
                    first,
                    sent,
                    sent.stream()
                            .map(Sent::transaction)
                            .filter(each -> each.nonce() <= wanted.nonce())
                            .max(Comparator.comparingLong(Transaction::nonce)));
            if (read.endsSearch() || step == STEPS_PER_READ || sent.size() >= MAX_STORED) {
                return read;
            }
            last = first - 1;
        }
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

    private List<Sent> read(PublicKey sender, CanonicalChain chain, long first, long last) {
        List<Sent> sent = new ArrayList<>();
        List<Block> run = reader.from(chain, first, last);
        while (!run.isEmpty()) {
            for (Block block : run) {
                block.transactions().stream()
                        .filter(each -> each.sender().equals(sender))
                        .forEach(each -> sent.add(new Sent(each, block.header())));
            }
            run = reader.from(chain, run.getLast().height() + 1, last);
        }
        return sent;
    }
}
