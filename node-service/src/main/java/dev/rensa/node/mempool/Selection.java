package dev.rensa.node.mempool;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.ExecutionResult;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.execution.StateTransition;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Selects the transactions of a block. Each step takes the highest-paying transaction that is next for its sender. It
 * applies that transaction to an overlay of the state, so the block is valid whatever the mempool assumed.
 *
 * <p>The selection walks the mempool in fee order and skips a transaction whose predecessor is not selected yet. Once
 * the predecessor is selected, the skipped transaction pays more than all remaining ones, so it goes to a heap that is
 * checked first. The cost depends on the selected and skipped transactions, not on the size of the mempool.
 */
final class Selection {

    /** The block counts as full after this many consecutive transactions did not fit. */
    private static final int MAX_TOO_LARGE = 100;

    private final StateOverlay state;
    private final List<Transaction> chosen = new ArrayList<>();
    private final PriorityQueue<PooledTransaction> unblocked = new PriorityQueue<>();
    private @Nullable PooledTransaction walkedTo;
    private int roomBytes;
    private int tooLarge;

    Selection(StateReader head, int maxBytes) {
        this.state = new StateOverlay(head);
        this.roomBytes = maxBytes;
    }

    List<Transaction> choose(Iterable<PooledTransaction> byFee) {
        Iterator<PooledTransaction> walk = byFee.iterator();
        while (tooLarge < MAX_TOO_LARGE && roomBytes >= CoinTransaction.MIN_BYTES) {
            if (!unblocked.isEmpty()) {
                take(unblocked.remove());
            } else if (walk.hasNext()) {
                PooledTransaction entry = walk.next();
                walkedTo = entry;
                if (isNext(entry)) {
                    take(entry);
                }
            } else {
                break;
            }
        }
        return chosen;
    }

    private boolean isNext(PooledTransaction entry) {
        return entry.nonce() < entry.queue().pendingEnd()
                && entry.nonce() == state.account(entry.queue().sender()).nextNonce();
    }

    /** Selects a sender's next transaction. If it does not fit or fails, no later one of that sender is selected. */
    private void take(PooledTransaction entry) {
        if (entry.transaction().size() > roomBytes) {
            tooLarge++;
            return;
        }
        if (StateTransition.apply(entry.transaction(), new BlockContext(RulesVersion.COIN, 0, "" /* BRIDGE */), state)
                instanceof ExecutionResult.Rejected) {
            return;
        }
        tooLarge = 0;
        chosen.add(entry.transaction());
        roomBytes -= entry.transaction().size();
        SenderQueue queue = entry.queue();
        long next = entry.nonce() + 1;
        PooledTransaction successor = next < queue.pendingEnd() ? queue.get(next) : null;
        if (successor != null && walkedTo != null && successor.compareTo(walkedTo) < 0) {
            unblocked.add(successor);
        }
    }
}
