package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.execution.Reservation;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks offered transactions against the rules, the sender's state and the limits. It changes nothing. */
final class AdmissionPlanner {

    private final ChainView chain;
    private final MempoolLimits limits;
    private final PoolIndex index;
    private final AdmissionRules rules;

    AdmissionPlanner(ChainView chain, MempoolLimits limits, PoolIndex index) {
        this.chain = chain;
        this.limits = limits;
        this.index = index;
        this.rules = new AdmissionRules(chain, limits);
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
                .or(() -> replaced == null
                        ? Optional.empty()
                        : AdmissionRules.checkReplacement(transaction, replaced.transaction()))
                .or(() -> AdmissionRules.checkFunds(
                        transaction, queue.account(), queue.reservedExcept(transaction.nonce())));
        return refusal.<AdmissionPlan>map(AdmissionPlan.Refuse::new)
                .orElseGet(() -> planRoom(transaction, queue, replaced));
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
    private AdmissionPlan planRoom(Transaction transaction, SenderQueue queue, @Nullable PooledTransaction replaced) {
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
        Optional<List<PooledTransaction>> victims =
                eviction.complete(index.byFee().descendingMap().values());
        return victims.isEmpty()
                ? new AdmissionPlan.Refuse(rules.full(feeToEnter(transaction.size())))
                : new AdmissionPlan.Take(queue, replaced, victims.get(), tooFar);
    }

    private static Rejection alreadyKnown(Transaction transaction) {
        return new Rejection(
                RejectionReason.ALREADY_KNOWN,
                "transaction " + transaction.id() + " is already in the mempool or mined");
    }
}
