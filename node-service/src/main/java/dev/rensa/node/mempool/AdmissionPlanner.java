package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.node.mempool.Projections.Outcome;
import dev.rensa.protocol.execution.Reservation;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks offered transactions against the rules, the sender's state and the limits. It changes nothing. */
final class AdmissionPlanner {

    private static final Outcome SUCCEEDS = new Outcome.Succeeds();

    private final ChainView chain;
    private final MempoolLimits limits;
    private final PoolIndex index;
    private final AdmissionRules rules;
    private final Projections projections;

    AdmissionPlanner(
            ChainView chain, LedgerClock ledger, MempoolLimits limits, PoolIndex index, Projections projections) {
        this.chain = chain;
        this.limits = limits;
        this.index = index;
        this.rules = new AdmissionRules(chain, ledger, limits);
        this.projections = projections;
    }

    /** The checks that do not depend on waiting transactions, and the check for a duplicate. From any thread. */
    Optional<Rejection> precheck(Transaction transaction, @Nullable SenderQueue queue) {
        if (index.find(transaction.id()) != null) {
            return Optional.of(alreadyKnown(transaction));
        }
        AccountState account = queue == null
                ? chain.account(transaction.sender())
                : queue.view().account();
        return rules.checkForm(transaction)
                .or(() -> checkNonce(transaction, account))
                .or(() -> AdmissionRules.checkFunds(transaction, account, Reservation.NONE));
    }

    /** Validates an offer that has a valid signature and is not in the mempool. Writer thread only. */
    AdmissionPlan plan(Transaction transaction, SenderQueue queue) {
        PooledTransaction replaced = queue.get(transaction.nonce());
        Optional<Rejection> refusal = rules.checkForm(transaction)
                .or(() -> checkNonce(transaction, queue.account()))
                .or(() -> replaced == null || replacesWithoutFee(transaction, replaced)
                        ? Optional.empty()
                        : AdmissionRules.checkReplacement(transaction, replaced.transaction()))
                .or(() -> AdmissionRules.checkFunds(
                        transaction, queue.account(), queue.reservedExcept(transaction.nonce())));
        return refusal.<AdmissionPlan>map(AdmissionPlan.Refuse::new)
                .orElseGet(() -> planOperations(transaction, queue, replaced));
    }

    /**
     * Whether a transaction of version 2 replaces another although it pays no more. Its sender may have no coins.
     *
     * <p>One without operations may do so at the same fee, because this node may not have seen the block that makes the
     * other one fail. The way back needs a higher fee, so this cannot be repeated. Otherwise the other one must be
     * unminable, and this one valid.
     */
    private boolean replacesWithoutFee(Transaction offered, PooledTransaction present) {
        if (!(offered instanceof AssetTransaction next && present.transaction() instanceof AssetTransaction other)) {
            return false;
        }
        if (next.operations().isEmpty()
                && !other.operations().isEmpty()
                && !next.fee().isLessThan(other.fee())) {
            return true;
        }
        SenderQueue queue = present.queue();
        boolean lacksCoins = other.nonce() == queue.pendingEnd();
        return (lacksCoins || projections.tryOut(other, queue) instanceof Outcome.Fails)
                && projections.tryOut(next, queue) instanceof Outcome.Succeeds;
    }

    /** A coin payment has no rule besides nonce and funds, so it needs no further state. */
    private AdmissionPlan planOperations(
            Transaction transaction, SenderQueue queue, @Nullable PooledTransaction replaced) {
        Outcome outcome = transaction instanceof AssetTransaction ? projections.tryOut(transaction, queue) : SUCCEEDS;
        return outcome instanceof Outcome.Fails(Rejection rejection)
                ? new AdmissionPlan.Refuse(rejection)
                : planRoom(transaction, queue, replaced, outcome);
    }

    /** The minimum fee for a transaction of this size while the mempool is full. */
    long feeToEnter(int size) {
        return index.size() == 0
                ? rules.minimumFee().mon()
                : Math.max(
                        rules.minimumFee().mon(),
                        FeeRate.feeAbove(index.lowest().feeRate(), size));
    }

    Amount minimumFee() {
        return rules.minimumFee();
    }

    boolean isMined(Transaction transaction) {
        return chain.position(transaction.id()).isPresent();
    }

    private Optional<Rejection> checkNonce(Transaction transaction, AccountState account) {
        return rules.checkNonce(transaction, account)
                .map(rejection -> rejection.reason() == RejectionReason.NONCE_TOO_LOW && isMined(transaction)
                        ? alreadyKnown(transaction)
                        : rejection);
    }

    /**
     * Plans evictions of cheaper transactions for the sender and size limits. A sender's highest nonce always goes
     * first.
     */
    private AdmissionPlan planRoom(
            Transaction transaction, SenderQueue queue, @Nullable PooledTransaction replaced, Outcome outcome) {
        long freed = replaced == null ? 0 : replaced.transaction().size();
        EvictionPlan eviction =
                new EvictionPlan(transaction, replaced, index.bytes() - freed + transaction.size() - limits.maxBytes());
        boolean senderFull = replaced == null && queue.size() >= limits.maxPerSender();
        PooledTransaction tooFar = senderFull ? queue.last() : null;
        if (tooFar != null) {
            if (tooFar.nonce() < transaction.nonce()) {
                return new AdmissionPlan.Refuse(rules.senderLimit());
            }
            eviction.add(tooFar);
        }
        if (index.freeShare().isFree(transaction)) {
            boolean isPending = transaction.nonce() <= queue.pendingEnd();
            Optional<List<PooledTransaction>> others = index.freeShare().makeRoom(transaction, isPending, replaced);
            if (others.isEmpty()) {
                return new AdmissionPlan.Refuse(rules.freeShareFull());
            }
            others.get().stream().filter(victim -> victim != tooFar).forEach(eviction::add);
        }
        Optional<List<PooledTransaction>> victims =
                eviction.complete(index.byFee().descendingMap().values());
        return victims.isEmpty()
                ? new AdmissionPlan.Refuse(rules.full(feeToEnter(transaction.size())))
                : new AdmissionPlan.Take(queue, replaced, victims.get(), tooFar, outcome);
    }

    private static Rejection alreadyKnown(Transaction transaction) {
        return new Rejection(
                RejectionReason.ALREADY_KNOWN,
                "transaction " + transaction.id() + " is already in the mempool or mined");
    }
}
