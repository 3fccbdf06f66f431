package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.node.mempool.Projection.Failure;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.StateOverlay;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Applies offered and waiting transactions of version 2 to the state, within a budget of work. A <i>round</i> lasts
 * until the next block or tick. Within it each waiting transaction is applied once, however many follow it. Writer
 * thread only.
 */
final class Projections {

    /** The work of all offers in a round. It also limits the memory of the projections. */
    static final int OFFERS_PER_ROUND = 2 * Workload.OF_A_BLOCK;

    /** The work of checking waiting transactions again in a round. */
    static final int RECHECKS_PER_ROUND = Workload.OF_A_BLOCK / 5;

    /** Work that needs no budget, because it is comparable to the signature check. It covers a statement's proof. */
    private static final int SMALL_WORK = 50;

    /** The result of applying an offer. */
    sealed interface Outcome {

        record Succeeds() implements Outcome {}

        record Fails(Rejection rejection) implements Outcome {}

        /** An earlier transaction of the sender is missing or fails, so the state before it is unknown. */
        record Blocked(long nonce) implements Outcome {}

        /** It would take more work than is left. */
        record TooMuchWork() implements Outcome {}
    }

    private final ChainView chain;
    private final LedgerClock ledger;
    private final Map<SenderQueue, Projection> ofRound = new HashMap<>();

    /** The senders that have transactions of version 2. The one that is checked next is the first. */
    private final SequencedSet<SenderQueue> watched = new LinkedHashSet<>();

    private int budget = OFFERS_PER_ROUND;

    Projections(ChainView chain, LedgerClock ledger) {
        this.chain = chain;
        this.ledger = ledger;
    }

    /** Forgets all results, because the head or the time has changed. */
    void beginRound() {
        ofRound.clear();
        budget = OFFERS_PER_ROUND;
    }

    /** Call it when the transactions of a sender have changed. */
    void watch(SenderQueue queue) {
        if (queue.hasAssets()) {
            watched.add(queue);
        } else if (!watched.isEmpty()) {
            watched.remove(queue);
        }
    }

    /** Whether any transaction of version 2 waits. */
    boolean hasAssets() {
        return !watched.isEmpty();
    }

    /** Applies a transaction after its sender's earlier ones, and discards its effects. */
    Outcome tryOut(Transaction transaction, SenderQueue queue) {
        long nonce = transaction.nonce();
        if (nonce > queue.pendingEnd()) {
            return new Outcome.Blocked(queue.pendingEnd());
        }
        BlockContext context = ledger.nextBlock();
        StateReader before = chain.stateForWriter();
        if (nonce > queue.account().nextNonce()) {
            Optional<Projection> earlier = project(queue, nonce, context);
            if (earlier.isEmpty() || earlier.get().end() < nonce) {
                return earlier.flatMap(Projection::failure)
                        .<Outcome>map(it -> new Outcome.Blocked(it.entry().nonce()))
                        .orElseGet(Outcome.TooMuchWork::new);
            }
            before = earlier.get().state();
        }
        if (Workload.of(transaction) > Math.max(budget, SMALL_WORK)) {
            return new Outcome.TooMuchWork();
        }
        Optional<Rejection> failure = Projection.apply(transaction, context, new StateOverlay(before));
        budget = Math.max(0, budget - Workload.spent(transaction, failure));
        return failure.<Outcome>map(Outcome.Fails::new).orElseGet(Outcome.Succeeds::new);
    }

    /** Empty once the budget is spent. Even a finished projection would grow with what the offer reads. */
    private Optional<Projection> project(SenderQueue queue, long nonce, BlockContext context) {
        if (budget == 0) {
            return Optional.empty();
        }
        Projection projection = ofRound.get(queue);
        if (projection == null || !projection.leadsTo(nonce)) {
            projection = new Projection(queue, chain.stateForWriter());
            ofRound.put(queue, projection);
        }
        budget = Math.max(0, budget - projection.advance(nonce, budget, context));
        return Optional.of(projection);
    }

    /** Finds the first failing transaction of each sender, until the budget is spent. The next call continues there. */
    List<Failure> recheck() {
        List<Failure> failures = new ArrayList<>();
        int left = RECHECKS_PER_ROUND;
        for (int senders = watched.size(); senders > 0 && left > 0; senders--) {
            SenderQueue queue = watched.getFirst();
            watched.addLast(queue);
            Projection projection = new Projection(queue, chain.stateForWriter());
            left -= Math.max(1, projection.advance(queue.pendingEnd(), left, ledger.nextBlock()));
            projection.failure().ifPresent(failures::add);
        }
        return failures;
    }

    /**
     * Checks a transaction that failed in a draft without the other senders, because the draft may never become a
     * block. This takes no more work than the draft spent on that sender.
     */
    Optional<Failure> confirm(PooledTransaction failed, BlockContext context) {
        Projection projection = new Projection(failed.queue(), chain.stateForWriter());
        projection.advance(failed.nonce() + 1, Workload.OF_A_BLOCK, context);
        return projection.failure();
    }
}
