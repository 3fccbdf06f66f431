package dev.rensa.node.mempool;

import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.CalendarLoad;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the transactions of a block. Each step takes the highest-paying transaction that is next for its sender. It
 * applies that transaction to an overlay of the state, so the block is valid whatever the mempool assumed.
 *
 * <p>Fees decide only three quarters of a block. The rest goes to the senders with the fewest bytes in it. Otherwise a
 * sender with a few coins could keep out all those who have none.
 */
final class Selection {

    /** The block counts as full after this many consecutive transactions did not fit. */
    private static final int MAX_TOO_LARGE = 100;

    /**
     * Failing transactions pay nothing, so their work is not the block's. After this much of it, only transactions that
     * have succeeded before are tried.
     */
    private static final int FAILURE_ALLOWANCE = Workload.OF_A_BLOCK / 2;

    /** Those can fail too, after a change of the state. After this much, only coin payments are tried. */
    private static final int MAX_FAILED_WORK = 4 * Workload.OF_A_BLOCK;

    /**
     * The next transaction of a sender. Among equal fees, the sender with the fewest bytes in this block goes first,
     * then the one that has waited longest for its turn.
     */
    private static final class Turn implements Comparable<Turn> {

        private PooledTransaction entry;
        private long feeRate;
        private long since;
        private int bytesTaken;

        Turn(PooledTransaction first) {
            entry = first;
            feeRate = first.feeRate();
            since = Math.max(first.sequence(), first.queue().servedAt());
        }

        /** One object serves all transactions of a sender. It must not be in the heap while it changes. */
        void passTo(PooledTransaction successor) {
            bytesTaken += entry.transaction().size();
            entry = successor;
            feeRate = successor.feeRate();
        }

        @Override
        public int compareTo(Turn other) {
            if (feeRate != other.feeRate) {
                return Long.compare(other.feeRate, feeRate);
            }
            if (bytesTaken != other.bytesTaken) {
                return Integer.compare(bytesTaken, other.bytesTaken);
            }
            return since == other.since ? entry.compareTo(other.entry) : Long.compare(since, other.since);
        }
    }

    /** The order in the last quarter. It counts the offered bytes too, so that small payments go first. */
    private static final Comparator<Turn> FEWEST_BYTES = Comparator.<Turn>comparingInt(
                    turn -> turn.bytesTaken + turn.entry.transaction().size())
            .thenComparing(Comparator.naturalOrder());

    /**
     * Adds up the space that transactions deny to the payment of another sender. Beyond three quarters, a sender denies it
     * only one ordinary payment in each block.
     */
    static final class Demand {

        private final int blocks;
        private final long capacityBytes;
        private long bytes;

        Demand(int blocks, int blockBytes) {
            this.blocks = blocks;
            this.capacityBytes = (long) blocks * blockBytes;
        }

        /**
         * Adds the next transaction in the order of fees.
         *
         * @param earlier how many of its sender's must be mined before it
         */
        void add(int size, long earlier) {
            long byFee = Math.min(size, capacityBytes - capacityBytes / 4 - bytes);
            bytes += Math.max(byFee, earlier < blocks ? Math.min(size, CoinTransaction.MAX_BYTES) : 0);
        }

        /** Negative if the blocks overflow. */
        long roomBytes() {
            return capacityBytes - bytes;
        }
    }

    private final StateOverlay state;
    private final BlockContext context;
    private final List<PooledTransaction> chosen = new ArrayList<>();
    private final List<PooledTransaction> failed = new ArrayList<>();
    private final CalendarLoad calendarLoad = new CalendarLoad();
    private final int sharedBytes;
    private int roomBytes;
    private int roomWork = Workload.OF_A_BLOCK;
    private int failedWork;
    private int tooLarge;

    Selection(StateReader head, BlockContext context, int maxBytes) {
        this.state = new StateOverlay(head);
        this.context = context;
        this.roomBytes = maxBytes;
        this.sharedBytes = maxBytes / 4;
    }

    /**
     * Selects once.
     *
     * @param hasAssets whether any transaction of version 2 waits
     */
    List<Transaction> select(Iterable<PooledTransaction> byFee, Collection<SenderQueue> senders, boolean hasAssets) {
        // Taking turns costs more, so coin payments alone keep the order of rules 1.
        boolean isComplete = (hasAssets && context.hasAssets()) ? inTurns(senders) : byAge(byFee);
        if (!isComplete) {
            shareTheRest(senders);
        }
        return chosen.stream().map(PooledTransaction::transaction).toList();
    }

    /**
     * The order of coin payments: the oldest goes first among equal fees.
     *
     * <p>It walks the mempool in fee order and skips a transaction whose predecessor is not selected yet. Once the
     * predecessor is selected, the skipped transaction pays more than all remaining ones, so it goes to a heap that is
     * checked first. The cost depends on the selected and skipped transactions, not on the size of the mempool.
     *
     * @return false if it stopped at the last quarter
     */
    private boolean byAge(Iterable<PooledTransaction> byFee) {
        Iterator<PooledTransaction> walk = byFee.iterator();
        PriorityQueue<PooledTransaction> unblocked = new PriorityQueue<>();
        PooledTransaction walkedTo = null;
        while (hasRoom() && (!unblocked.isEmpty() || walk.hasNext())) {
            PooledTransaction entry = unblocked.poll();
            if (entry == null) {
                entry = walk.next();
                walkedTo = entry;
                if (!isNext(entry)) {
                    continue;
                }
            }
            if (reachesLastQuarter(entry)) {
                return false;
            }
            PooledTransaction successor = take(entry);
            if (successor != null && walkedTo != null && successor.compareTo(walkedTo) < 0) {
                unblocked.add(successor);
            }
        }
        return true;
    }

    /** The same while version 2 waits: senders with equal fees take turns. The cost grows with the senders. */
    private boolean inTurns(Collection<SenderQueue> senders) {
        PriorityQueue<Turn> turns = new PriorityQueue<>(nextTurns(senders));
        while (hasRoom() && !turns.isEmpty()) {
            if (reachesLastQuarter(turns.element().entry)) {
                return false;
            }
            takeTurn(turns);
        }
        return true;
    }

    private void shareTheRest(Collection<SenderQueue> senders) {
        PriorityQueue<Turn> turns = new PriorityQueue<>(FEWEST_BYTES);
        turns.addAll(nextTurns(senders));
        while (hasRoom() && !turns.isEmpty()) {
            takeTurn(turns);
        }
    }

    /** The next pending transaction of each sender, unless one of that sender has failed. */
    private List<Turn> nextTurns(Collection<SenderQueue> senders) {
        Map<SenderQueue, List<PooledTransaction>> taken =
                chosen.stream().collect(Collectors.groupingBy(PooledTransaction::queue));
        Set<SenderQueue> stopped = failed.stream().map(PooledTransaction::queue).collect(Collectors.toSet());
        List<Turn> turns = new ArrayList<>(senders.size());
        for (SenderQueue queue : senders) {
            List<PooledTransaction> earlier = taken.getOrDefault(queue, List.of());
            PooledTransaction next = queue.pending(queue.account().nextNonce() + earlier.size());
            if (next != null && !stopped.contains(queue)) {
                Turn turn = new Turn(next);
                earlier.forEach(entry -> turn.bytesTaken += entry.transaction().size());
                turns.add(turn);
            }
        }
        return turns;
    }

    private void takeTurn(PriorityQueue<Turn> turns) {
        Turn turn = turns.remove();
        PooledTransaction successor = take(turn.entry);
        if (successor != null) {
            turn.passTo(successor);
            turns.add(turn);
        }
    }

    /** The first transaction may be of any size, or one of more than three quarters of a block would always be last. */
    private boolean reachesLastQuarter(PooledTransaction entry) {
        Transaction transaction = entry.transaction();
        return !chosen.isEmpty()
                && (roomBytes - transaction.size() < sharedBytes
                        || roomWork - Workload.of(transaction) < Workload.OF_A_BLOCK / 4);
    }

    /** The transactions of version 2 that were left out because they failed, at most one of each sender. */
    List<PooledTransaction> failed() {
        return failed;
    }

    private boolean hasRoom() {
        return tooLarge < MAX_TOO_LARGE && roomBytes >= Transaction.SMALLEST_BYTES;
    }

    private boolean isNext(PooledTransaction entry) {
        return entry.nonce() < entry.queue().pendingEnd()
                && entry.nonce() == state.account(entry.queue().sender()).nextNonce();
    }

    /**
     * Selects a sender's next transaction, and returns its pending successor. If it does not fit or fails, no later one
     * of that sender is selected.
     */
    private @Nullable PooledTransaction take(PooledTransaction entry) {
        Transaction transaction = entry.transaction();
        if (transaction.size() > roomBytes) {
            tooLarge++;
            return null;
        }
        // The size of a block already limits the work of coin payments.
        boolean isApplied = transaction instanceof AssetTransaction assets
                ? applyWithinLimits(entry, assets)
                : Projection.apply(transaction, context, state).isEmpty();
        if (!isApplied) {
            return null;
        }
        tooLarge = 0;
        chosen.add(entry);
        roomBytes -= transaction.size();
        return entry.queue().pending(entry.nonce() + 1);
    }

    private boolean applyWithinLimits(PooledTransaction entry, AssetTransaction transaction) {
        int work = Workload.of(transaction);
        if (work > roomWork
                || failedWork >= (entry.hasSucceeded() ? MAX_FAILED_WORK : FAILURE_ALLOWANCE)
                || !calendarLoad.hasRoomFor(transaction)) {
            return false;
        }
        Optional<Rejection> failure = Projection.apply(transaction, context, state);
        if (failure.isPresent()) {
            failedWork += Workload.spent(transaction, failure);
            failed.add(entry);
            return false;
        }
        roomWork -= work;
        calendarLoad.add(transaction);
        return true;
    }
}
