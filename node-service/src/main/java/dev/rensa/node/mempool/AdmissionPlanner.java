package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.node.mempool.Projections.Outcome;
import dev.rensa.protocol.execution.Reservation;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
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
                        transaction, queue.account(), queue.reservedExcept(transaction.nonce())))
                .or(() -> AdmissionRules.checkQueuedFees(transaction, queue));
        return refusal.<AdmissionPlan>map(AdmissionPlan.Refuse::new)
                .orElseGet(() -> planOperations(transaction, queue, replaced));
    }

    /**
     * Whether a transaction of version 2 replaces another although it pays no more. Its sender may have no coins.
     *
     * <p>A cancellation may do so at the same fee, because this node may not have seen the block that makes the
     * other one fail. The way back needs a higher fee, so this cannot be repeated. Otherwise the other one must be
     * unminable, and this one valid.
     */
    private boolean replacesWithoutFee(Transaction offered, PooledTransaction present) {
        if (!(offered instanceof AssetTransaction next && present.transaction() instanceof AssetTransaction other)) {
            return false;
        }
        if (next.isCancellation() && !other.isCancellation() && !next.fee().isLessThan(other.fee())) {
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

    /** What the smallest pending transaction of a new sender must pay to be accepted. */
    Amount entryFee() {
        long pendingBytes = index.bytes() - index.queued().totalBytes();
        boolean feesDecide = pendingBytes + CoinTransaction.MIN_BYTES > limits.maxBytes()
                && index.large().totalBytes() == 0;
        return feesDecide ? Amount.ofMon(feeToEnter(CoinTransaction.MIN_BYTES)) : rules.minimumFee();
    }

    /** The fee with which a transaction of this size outbids the cheapest pending one. */
    private long feeToEnter(int size) {
        return Math.max(rules.minimumFee().mon(), FeeRate.feeAbove(index.lowestPendingRate(), size));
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

    /** Plans the evictions that the limits and shares require. */
    private AdmissionPlan planRoom(
            Transaction transaction, SenderQueue queue, @Nullable PooledTransaction replaced, Outcome outcome) {
        EvictionPlan eviction = new EvictionPlan(index, limits, transaction, queue);
        boolean isPending = transaction.nonce() <= queue.pendingEnd();

        boolean senderFull = replaced == null && queue.size() >= limits.maxPerSender();
        PooledTransaction tooFar = senderFull ? queue.last() : null;
        if (tooFar != null) {
            if (tooFar.nonce() < transaction.nonce()) {
                return new AdmissionPlan.Refuse(rules.senderLimit());
            }
            eviction.add(tooFar);
        }
        if (!isPending && !eviction.fitsQueueOfSender()) {
            return new AdmissionPlan.Refuse(rules.queueOfSenderFull(queue.pendingEnd()));
        }
        if (index.freeShare().isFree(transaction)) {
            Optional<List<PooledTransaction>> others = index.freeShare().makeRoom(transaction, isPending, replaced);
            if (others.isEmpty()) {
                return new AdmissionPlan.Refuse(rules.freeShareFull());
            }
            others.get().forEach(eviction::add);
        }
        if (!isPending && !eviction.fitsQueue()) {
            return new AdmissionPlan.Refuse(rules.queueFull(queue.pendingEnd()));
        }
        if (isPending && !eviction.fitsWithoutFee()) {
            if (eviction.exceedsFairShare()) {
                return new AdmissionPlan.Refuse(rules.fairShareUsed());
            }
            if (!eviction.fitsByFee()) {
                return new AdmissionPlan.Refuse(rules.full(feeToEnter(transaction.size())));
            }
        }
        return new AdmissionPlan.Take(queue, replaced, eviction.victims(), tooFar, outcome);
    }

    private static Rejection alreadyKnown(Transaction transaction) {
        return new Rejection(
                RejectionReason.ALREADY_KNOWN,
                "transaction " + transaction.id() + " is already in the mempool or mined");
    }
}
