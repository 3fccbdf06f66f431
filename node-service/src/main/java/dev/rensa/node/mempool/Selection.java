package dev.rensa.node.mempool;

import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.CalendarLoad;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Selects the transactions of a block. Each step takes the highest-paying transaction that is next for its sender. It
 * applies that transaction to an overlay of the state, so the block is valid whatever the mempool assumed.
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

    private final StateOverlay state;
    private final BlockContext context;
    private final List<Transaction> chosen = new ArrayList<>();
    private final List<PooledTransaction> failed = new ArrayList<>();
    private final CalendarLoad calendarLoad = new CalendarLoad();
    private int roomBytes;
    private int roomWork = Workload.OF_A_BLOCK;
    private int failedWork;
    private int tooLarge;

    Selection(StateReader head, BlockContext context, int maxBytes) {
        this.state = new StateOverlay(head);
        this.context = context;
        this.roomBytes = maxBytes;
    }

    /**
     * The order of coin payments: the oldest goes first among equal fees.
     *
     * <p>It walks the mempool in fee order and skips a transaction whose predecessor is not selected yet. Once the
     * predecessor is selected, the skipped transaction pays more than all remaining ones, so it goes to a heap that is
     * checked first. The cost depends on the selected and skipped transactions, not on the size of the mempool.
     */
    List<Transaction> byAge(Iterable<PooledTransaction> byFee) {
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
            PooledTransaction successor = take(entry);
            if (successor != null && walkedTo != null && successor.compareTo(walkedTo) < 0) {
                unblocked.add(successor);
            }
        }
        return chosen;
    }

    /** The order while version 2 waits: senders with equal fees take turns. The cost grows with the senders and the block. */
    List<Transaction> inTurns(Collection<SenderQueue> senders) {
        List<Turn> firsts = new ArrayList<>(senders.size());
        for (SenderQueue queue : senders) {
            PooledTransaction first = queue.pending(queue.account().nextNonce());
            if (first != null) {
                firsts.add(new Turn(first));
            }
        }
        PriorityQueue<Turn> turns = new PriorityQueue<>(firsts);
        while (hasRoom() && !turns.isEmpty()) {
            Turn turn = turns.remove();
            PooledTransaction successor = take(turn.entry);
            if (successor != null) {
                turn.passTo(successor);
                turns.add(turn);
            }
        }
        return chosen;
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
        chosen.add(transaction);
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
