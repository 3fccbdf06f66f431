package dev.rensa.wallet.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stores transfer requests that need approval. Thread-safe. */
public final class ApprovalRequests {

    private final SpendingRules rules;
    private final ApprovalStore approvals;
    private final ObjectMapper json;
    private final Clock clock;

    public ApprovalRequests(SpendingRules rules, ApprovalStore approvals, ObjectMapper json, Clock clock) {
        this.rules = rules;
        this.approvals = approvals;
        this.json = json;
        this.clock = clock;
    }

    /** Returns the approval created by an earlier request with this idempotency key, if any. */
    Optional<Approval> earlier(BlockHash network, Wallet wallet, String hash, @Nullable String key) {
        Optional<Approval> earlier = key == null
                ? Optional.empty()
                : approvals.findByIdempotencyKey(network.toHex(), wallet.id().value(), key);
        if (earlier.isPresent() && !earlier.get().requestHash().equals(hash)) {
            throw new ProblemException(
                    WalletProblem.IDEMPOTENCY_KEY_REUSED,
                    "this Idempotency-Key was used for another request, which made approval "
                            + earlier.get().id() + ": use a new key for a new transfer");
        }
        return earlier;
    }

    /**
     * Stores a transfer that a second person must approve.
     *
     * @return the approval; empty if none is needed
     */
    Optional<Approval> hold(
            BlockHash network,
            Wallet wallet,
            Policy policy,
            Requests.NewTransfer request,
            Order order,
            String hash,
            @Nullable String key,
            String actor) {
        if (!policy.wantsApproval(order.cost().mon())) {
            return Optional.empty();
        }
        rules.requireAllowed(policy, TransferService.spending(order));
        Approval approval = new Approval(
                UUID.randomUUID().toString(),
                network.toHex(),
                wallet.id().value(),
                write(request),
                key,
                hash,
                Approval.WAITING,
                actor,
                clock.millis(),
                null,
                null,
                null);
        if (approvals.add(approval, clock.millis() - Approval.MAX_AGE.toMillis())) {
            return Optional.of(approval);
        }
        Optional<Approval> meanwhile = earlier(network, wallet, hash, key);
        if (meanwhile.isEmpty()) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_APPROVALS,
                    Approval.MAX_WAITING
                            + " transfers of this wallet await approval, which is the limit: approve or refuse some "
                            + "first");
        }
        return meanwhile;
    }

    /** Returns the original request. */
    Requests.NewTransfer read(Approval approval) {
        try {
            return json.readValue(approval.request(), Requests.NewTransfer.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the request of approval " + approval.id() + " cannot be read", e);
        }
    }

    private String write(Requests.NewTransfer request) {
        try {
            return json.writeValueAsString(request);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialise the request", e);
        }
    }
}
