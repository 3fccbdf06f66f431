package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Transfer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Decides whether transactions go to a second node too. Normally one node is enough, because it passes them on. For
 * example, the best node accepts a transaction and drops it:
 *
 * <ol>
 *   <li>The transaction goes to that node alone, and is noted here.
 *   <li>A whole round of the tracker later, it is still in no block. It is submitted again, now to two nodes.
 *   <li>All transactions go to two nodes for the next {@value #WARY_ROUNDS} rounds, so that node delays them no more.
 * </ol>
 *
 * Thread-safe.
 */
public final class SecondCopies {

    /** A round takes about a second. */
    private static final int WARY_ROUNDS = 60;

    private static final Duration LONG = Duration.ofSeconds(5);

    private List<Transfer> ofThisRound = new ArrayList<>();
    private List<Transfer> ofLastRound = List.of();
    private int waryRounds;

    synchronized boolean areWanted() {
        return waryRounds > 0;
    }

    synchronized void sentOnce(List<Transfer> transfers) {
        ofThisRound.addAll(transfers);
    }

    /**
     * Begins a round, and returns the transfers to submit again.
     *
     * @param underWay those of some transfers that still wait for a block
     */
    public List<Transfer> late(UnaryOperator<List<Transfer>> underWay) {
        List<Transfer> due = nextRound();
        List<Transfer> late = due.isEmpty() ? due : underWay.apply(due);
        if (!late.isEmpty()) {
            becomeWary();
        }
        return late;
    }

    /** Whether one of these transfers has waited so long that two nodes must get them, whatever the best one says. */
    public boolean doubts(List<Transfer> underWay, long nowMillis) {
        boolean isLate =
                underWay.stream().anyMatch(each -> nowMillis - each.status().updatedAtMillis() > LONG.toMillis());
        if (isLate) {
            becomeWary();
        }
        return isLate;
    }

    private synchronized List<Transfer> nextRound() {
        List<Transfer> due = ofLastRound;
        ofLastRound = ofThisRound;
        ofThisRound = new ArrayList<>();
        waryRounds = Math.max(0, waryRounds - 1);
        return due;
    }

    synchronized void becomeWary() {
        waryRounds = WARY_ROUNDS;
    }
}
