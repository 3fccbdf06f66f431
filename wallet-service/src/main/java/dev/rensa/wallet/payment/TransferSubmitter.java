package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.writer.IdempotencyKeys;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks a single transfer against its wallet's policy, and passes it to the writer. Thread-safe. */
@Singleton
public final class TransferSubmitter {

    private final PaidRequests paidRequests;
    private final Wallets wallets;
    private final TransferWriter writer;
    private final TransferStore transfers;
    private final SpendingRules rules;
    private final ApprovalRequests approvals;

    TransferSubmitter(
            Wallets wallets,
            TransferWriter writer,
            TransferStore transfers,
            SpendingRules rules,
            ApprovalRequests approvals,
            PaidRequests paidRequests) {
        this.paidRequests = paidRequests;
        this.wallets = wallets;
        this.writer = writer;
        this.transfers = transfers;
        this.rules = rules;
        this.approvals = approvals;
    }

    /** What became of a request. */
    public sealed interface Result {

        record Accepted(Acceptance acceptance) implements Result {}

        record NeedsApproval(Approval approval) implements Result {}

        /** Whether an earlier request has made its transfer. */
        default boolean isReplayed() {
            return this instanceof Accepted(Acceptance acceptance) && acceptance.replayed();
        }
    }

    /**
     * Accepts a transfer, or stores it for approval if the policy requires that.
     *
     * @param json the request as an approval stores it
     */
    public Result submit(PreparedTransfer transfer, Supplier<String> json) {
        TransferRequest request = transfer.request();
        Optional<Policy> policy = policy(request);
        PreparedTransfer checked = transfer;
        if (policy.isPresent()) {
            Optional<Approval> approval = approvals.findEarlier(request);
            if (approval.filter(Approval::isRefused).isPresent()) {
                // The database may have lost an approval and its payment. Only then is a refused request paid.
                if (isRepeated(request) || paidRequests.isPaid(request, transfer.sender())) {
                    return new Result.Accepted(acceptWithoutPolicy(transfer));
                }
                approval = approval.map(approvals::markUnpaid);
            }
            if (approval.isEmpty() && policy.get().isLimited() && !isRepeated(request)) {
                checked = ReclaimCeilings.apply(transfer);
                try {
                    approval = approvals.createIfNeeded(checked, policy.get(), json);
                } catch (ProblemException refusal) {
                    throwUnlessPaid(refusal, transfer);
                }
            }
            if (approval.isPresent()) {
                return new Result.NeedsApproval(approval.get());
            }
        }
        return new Result.Accepted(accept(checked, policy));
    }

    /** Accepts a transfer. One that needs an approval and has none is refused. */
    public Acceptance accept(PreparedTransfer transfer) {
        Optional<Policy> policy = policy(transfer.request());
        // An approval has its ceilings already.
        boolean needsCeilings = transfer.request().approval() == null
                && policy.filter(Policy::isLimited).isPresent();
        return accept(needsCeilings ? ReclaimCeilings.apply(transfer) : transfer, policy);
    }

    /** Accepts a transfer that pays nothing new, so that no policy applies. */
    public Acceptance acceptWithoutPolicy(PreparedTransfer transfer) {
        return accept(transfer, Optional.empty());
    }

    /**
     * What an earlier request with this key has become, from the database alone. Another request with it is refused.
     * A refused approval is no such record, because the database may have lost its consent and its payment.
     *
     * @param hash of the present request; asked only if the key is known
     */
    public Optional<Result> earlier(BlockHash network, WalletId wallet, String key, Supplier<String> hash) {
        return approvals
                .findEarlier(network, wallet, key, hash)
                .filter(approval -> !approval.isRefused())
                .<Result>map(Result.NeedsApproval::new)
                .or(() -> transfers.findByIdempotencyKeys(network, wallet, List.of(key)).stream()
                        .findFirst()
                        .map(found -> IdempotencyKeys.requireSame(found, hash.get()))
                        .map(same -> new Result.Accepted(new Acceptance(same, true))));
    }

    /** Whether this idempotency key was accepted before. A repeated request skips the policy. */
    boolean isRepeated(BlockHash network, WalletId wallet, @Nullable String idempotencyKey) {
        return idempotencyKey != null
                && !transfers
                        .findByIdempotencyKeys(network, wallet, List.of(idempotencyKey))
                        .isEmpty();
    }

    private boolean isRepeated(TransferRequest request) {
        return isRepeated(request.network(), request.from().wallet(), request.idempotencyKey());
    }

    private Optional<Policy> policy(TransferRequest request) {
        return rules.policy(request.from().wallet().value());
    }

    private Acceptance accept(PreparedTransfer transfer, Optional<Policy> policy) {
        wallets.requireUnlocked();
        TransferRequest request = transfer.request();
        wallets.prepareKey(request.from());
        boolean skipsPolicy = policy.isEmpty() || isRepeated(request);
        List<String> counted = skipsPolicy ? List.of() : passUnlessPaid(transfer, policy.orElseThrow());
        Acceptance acceptance =
                DailyLimit.awaitOrRelease(rules, counted, () -> writer.accept(request, transfer.sender()));
        if (acceptance.replayed()) {
            rules.release(counted);
        }
        return acceptance;
    }

    private List<String> passUnlessPaid(PreparedTransfer transfer, Policy policy) {
        if (policy.hasDailyLimit()) {
            paidRequests.requireCounted(
                    transfer.request().network(), transfer.request().from().key(), transfer.sender());
        }
        try {
            return pass(transfer.request(), policy);
        } catch (ProblemException refusal) {
            throwUnlessPaid(refusal, transfer);
            return List.of();
        }
    }

    /** A paid request has passed the policy before the database lost it. The writer only recognises it. */
    private void throwUnlessPaid(ProblemException refusal, PreparedTransfer transfer) {
        if (!paidRequests.isPaid(transfer.request(), transfer.sender())) {
            throw refusal;
        }
    }

    /** The policy judges each of the separate operations of a request alone. */
    private List<String> pass(TransferRequest request, Policy policy) {
        String wallet = request.from().wallet().value();
        Order order = request.order();
        return order instanceof Order.Assets assets && assets.operations().isSeparable()
                ? rules.passAll(wallet, Spendings.ofLines(order).toList(), spendingName(request))
                : rules.pass(wallet, policy, Spendings.of(order), request.approval() != null, spendingName(request));
    }

    /** The name under which the policy counts a request. */
    private static String spendingName(TransferRequest request) {
        String key = request.idempotencyKey();
        return key == null
                ? UUID.randomUUID().toString()
                : SpendingRules.nameOfRequest(
                        request.network(), request.from().wallet().value(), key, request.requestHash());
    }
}
