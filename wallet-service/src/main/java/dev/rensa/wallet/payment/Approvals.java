package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.Actor;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds and decides the transfers that need a second person's approval. Thread-safe. */
@Singleton
public final class Approvals {

    /** Selects the requests that were still open at their maximum age. No stored request has this state. */
    public static final String EXPIRED = "expired";

    private final ApprovalStore store;
    private final TransferSubmitter transfers;
    private final Nodes nodes;
    private final AuditLog audit;
    private final Clock clock;

    Approvals(ApprovalStore store, TransferSubmitter transfers, Nodes nodes, AuditLog audit, Clock clock) {
        this.store = store;
        this.transfers = transfers;
        this.nodes = nodes;
        this.audit = audit;
        this.clock = clock;
    }

    public Approval get(String id) {
        return store.find(id).orElseThrow(Approvals::unknown);
    }

    public static ProblemException unknown() {
        return new ProblemException(WalletProblem.UNKNOWN_APPROVAL, "no approval has this id: see GET /approvals");
    }

    /** A page, newest first. Without a state it has those that are waiting, or approved but not yet sent. */
    public List<Approval> list(
            @Nullable String state, List<String> wallets, AssetChoice choice, @Nullable String before, int limit) {
        long oldestMillis = clock.millis() - Approval.MAX_AGE.toMillis();
        return switch (state) {
            case null -> store.listOpen(oldestMillis, wallets, choice, before, limit);
            case EXPIRED -> store.listExpired(oldestMillis, wallets, choice, before, limit);
            default -> store.list(state, wallets, choice, before, limit);
        };
    }

    /** A page of the approvals with an idempotency key, newest first. Without a state it has those of all states. */
    public List<Approval> withKey(
            String key,
            @Nullable String state,
            List<String> wallets,
            AssetChoice choice,
            @Nullable String before,
            int limit) {
        return store.listWithKey(key, state, wallets, choice, before, limit);
    }

    /** Whether an approval can still become a transfer. */
    public boolean isOpen(Approval approval) {
        return approval.transferId() == null && !approval.state().equals(Approval.REFUSED) && !hasExpired(approval);
    }

    private boolean hasExpired(Approval approval) {
        return clock.millis() - approval.createdAtMillis() > Approval.MAX_AGE.toMillis();
    }

    /**
     * Approves a request and creates its transfer. If the transfer is refused, the request stays approved.
     *
     * @param unpaid whether the approver confirms that the original wallet did not pay a restored request
     * @param expected what the approver knows how to check
     * @param reader prepares the stored request
     */
    public Approval approve(
            String id, String actor, boolean unpaid, Expected expected, Function<Approval, PreparedTransfer> reader) {
        Approval requested = get(id);
        if (Actor.isSame(actor, requested.requestedBy())) {
            throw new ProblemException(
                    WalletProblem.SAME_PERSON, "you cannot approve your own transfer: another person must approve it");
        }
        if (requested.transferId() != null) {
            return requested;
        }
        Expected needed = Expected.of(requested);
        if (expected.compareTo(needed) < 0) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_OF_ASSETS,
                    needed == Expected.HOLDS
                            ? "this request is for a hold or its price: check `hold` in its `operations`, then approve it with ?kind=holds"
                            : "this request is for assets, not for coins: check its `operations`, then approve it with ?kind=assets");
        }
        requirePayable(requested, unpaid);
        audit.apply(
                actor,
                "transfer-approved",
                describe(requested) + (requested.restored() ? ", confirmed as not paid by the original wallet" : ""),
                () -> store.approve(id, actor, clock.millis()));
        Approval approval = get(id);
        if (!approval.state().equals(Approval.APPROVED)) {
            throw decided(approval);
        }
        Acceptance acceptance = transfers.accept(reader.apply(approval).as(approval));
        if (acceptance.replayed()) {
            store.linkTransfer(id, acceptance.transfer().id().value());
        }
        return get(id);
    }

    public Approval refuse(String id, String actor) {
        return refuse(get(id), actor, "transfer-refused");
    }

    /** Refuses the actor's own request. */
    public Approval withdraw(String id, String actor) {
        Approval requested = get(id);
        if (!Actor.isSame(actor, requested.requestedBy())) {
            throw new ProblemException(
                    WalletProblem.OTHER_PERSON,
                    "only the requester can withdraw a transfer; an approver can refuse it");
        }
        return refuse(requested, actor, "transfer-withdrawn");
    }

    /** Refuses an approved request in its requester's name, unless it has become a transfer. */
    public void endUnpaid(Approval approval) {
        var _ = audit.apply(
                approval.requestedBy(),
                "transfer-withdrawn",
                describe(approval),
                () -> store.refuse(approval.id(), approval.requestedBy(), clock.millis()));
    }

    private void requirePayable(Approval approval, boolean unpaid) {
        CurrentNetwork.require(nodes, "this approval", BlockHash.fromHex(approval.network()));
        // This comes first, because the advice for an expired request would pay a restored one twice.
        if (approval.restored() && !unpaid) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_RESTORED,
                    "this request comes from a backup, and the original wallet may have paid it since: "
                            + "check the account's transactions, then approve it with ?unpaid=true or refuse it");
        }
        if (hasExpired(approval)) {
            throw new ProblemException(
                    WalletProblem.APPROVAL_EXPIRED,
                    "this request is more than " + Approval.MAX_AGE.toDays() + " days old: request the transfer again");
        }
    }

    private Approval refuse(Approval requested, String actor, String action) {
        boolean refused = audit.apply(
                actor, action, describe(requested), () -> store.refuse(requested.id(), actor, clock.millis()));
        Approval approval = get(requested.id());
        if (!refused) {
            throw decided(approval);
        }
        return approval;
    }

    private static String describe(Approval approval) {
        return "approval " + approval.id() + ", requested by " + approval.requestedBy();
    }

    private static ProblemException decided(Approval approval) {
        return new ProblemException(
                WalletProblem.DECIDED, "this transfer was already " + approval.state() + " by " + approval.decidedBy());
    }

    /**
     * The kinds of requests that an approver knows; each includes the earlier ones. A program that was written before a
     * kind existed does not see what such a request pays, so it must not be able to approve one.
     */
    public enum Expected {
        COINS,
        ASSETS,
        HOLDS;

        static Expected of(Approval approval) {
            ApprovalOperations operations = approval.operations();
            if (operations == null) {
                return COINS;
            }
            return operations.list().requested().stream().anyMatch(HoldOperation.class::isInstance) ? HOLDS : ASSETS;
        }
    }
}
