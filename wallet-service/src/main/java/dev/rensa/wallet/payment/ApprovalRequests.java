package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRequest;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Stores transfer requests that need approval. Thread-safe. */
@Singleton
final class ApprovalRequests {

    private final SpendingRules rules;
    private final ApprovalStore approvals;
    private final Clock clock;

    ApprovalRequests(SpendingRules rules, ApprovalStore approvals, Clock clock) {
        this.rules = rules;
        this.approvals = approvals;
        this.clock = clock;
    }

    /** Returns the approval created by an earlier request with this idempotency key, if any. */
    Optional<Approval> findEarlier(TransferRequest request) {
        return Optional.ofNullable(request.idempotencyKey())
                .flatMap(key -> findEarlier(request.network(), request.from().wallet(), key, request::requestHash));
    }

    /** The same for a request whose hash is asked only if the key is known. */
    Optional<Approval> findEarlier(BlockHash network, WalletId wallet, String key, Supplier<String> hash) {
        Optional<Approval> earlier = approvals.findByIdempotencyKey(network.toHex(), wallet.value(), key);
        if (earlier.isPresent() && !earlier.get().requestHash().equals(hash.get())) {
            throw new ProblemException(
                    WalletProblem.IDEMPOTENCY_KEY_REUSED,
                    "this Idempotency-Key was used for another request, which made approval "
                            + earlier.get().id() + ": use a new key for a new transfer");
        }
        return earlier;
    }

    /** Stores a transfer that a second person must approve. Returns empty if the policy needs no approval. */
    Optional<Approval> createIfNeeded(PreparedTransfer transfer, Policy policy, Supplier<String> json) {
        TransferRequest request = transfer.request();
        Spending spending = Spendings.of(request.order());
        if (!policy.needsApproval(spending)) {
            return Optional.empty();
        }
        rules.requireAllowed(policy, spending);
        Approval approval = new Approval(
                UUID.randomUUID().toString(),
                request.network().toHex(),
                request.from().wallet().value(),
                json.get(),
                request.idempotencyKey(),
                request.requestHash(),
                Approval.WAITING,
                request.actor(),
                clock.millis(),
                null,
                null,
                null,
                false,
                request.order() instanceof Order.Assets assets
                        ? new ApprovalOperations(assets.operations(), transfer.namesDeadline())
                        : null,
                transfer.namesDeadline() && request.order() instanceof Order.Coins coins
                        ? coins.expiresAtMillis()
                        : null,
                request.note());
        return approvals.add(approval, clock.millis() - Approval.MAX_AGE.toMillis())
                ? Optional.of(approval)
                : Optional.of(findEarlier(request).orElseThrow(ApprovalRequests::tooMany));
    }

    /** Records that the ledger has not paid a refused request, so that clients need not doubt the refusal. */
    Approval markUnpaid(Approval refused) {
        if (!refused.restored()) {
            return refused;
        }
        approvals.markUnpaid(refused.id());
        return approvals.find(refused.id()).orElseThrow();
    }

    private static ProblemException tooMany() {
        return new ProblemException(
                WalletProblem.TOO_MANY_APPROVALS,
                Approval.MAX_WAITING
                        + " transfers of this wallet await approval, which is the limit: approve or refuse some first");
    }
}
