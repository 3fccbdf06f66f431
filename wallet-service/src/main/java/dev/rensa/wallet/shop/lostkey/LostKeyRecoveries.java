package dev.rensa.wallet.shop.lostkey;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Holds;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.CurrentNetwork;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.shop.order.IssuerAccounts;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Starts and continues the recoveries of accounts whose keys are lost. Thread-safe. */
@Singleton
public final class LostKeyRecoveries {

    /** Lots per transaction. Each lot needs an operation, and some room stays for clearing expired lots. */
    static final int LOTS_AT_ONCE = 50;

    /** The freeze, and enough reclaims for a lot on every possible last day. Releases of holds count too. */
    private static final int MAX_STEPS = 1 + Math.ceilDiv(Day.MAX_AHEAD + 2, LOTS_AT_ONCE);

    /** Shorter than the time between two rounds, so that each round takes a step. */
    private static final long CLAIM_MILLIS = 900;

    private final LostKeyStore store;
    private final TransferStore transfers;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;
    private final Assets assets;
    private final Holds holds;
    private final Nodes nodes;
    private final Clock clock;

    public LostKeyRecoveries(
            LostKeyStore store,
            TransferStore transfers,
            AssetOrders orders,
            IssuerAccounts issuers,
            Assets assets,
            Nodes nodes,
            Clock clock) {
        this.store = store;
        this.transfers = transfers;
        this.orders = orders;
        this.issuers = issuers;
        this.assets = assets;
        this.holds = new Holds(nodes, assets);
        this.nodes = nodes;
        this.clock = clock;
    }

    /** A recovery with its transfers, the freeze first. */
    public record Progress(LostKeyRecovery recovery, List<Transfer> transfers) {

        public Optional<TransferId> awaited() {
            return transfers.stream()
                    .filter(each -> each.state().isOpen())
                    .map(Transfer::id)
                    .findFirst();
        }

        public String state() {
            if (!recovery.isOpen()) {
                return recovery.failure() == null ? "final" : "failed";
            }
            return transfers.isEmpty() || transfers.getFirst().state().isOpen() ? "freezing" : "moving";
        }

        public long moved() {
            return transfers.stream()
                    .filter(each -> each.state() == TransferState.FINAL)
                    .flatMap(each -> each.paidOperations().stream())
                    .mapToLong(each -> each instanceof Reclaim reclaim ? reclaim.amount() : 0)
                    .sum();
        }
    }

    /** Orders the freeze. While the account has an open recovery, a repeated request returns that recovery. */
    public Progress start(AssetDefinition asset, PublicKey holder, PublicKey recipient, String actor) {
        BlockHash network = nodes.requireNetwork().hash();
        Optional<LostKeyRecovery> open = store.findOpen(network, asset.id(), holder);
        if (open.isPresent()) {
            if (!open.get().recipient().equals(recipient)) {
                throw new ProblemException(
                        WalletProblem.RECOVERY_OPEN,
                        "recovery " + open.get().id() + " is moving this account's lots to another recipient");
            }
            return progress(open.get());
        }
        requireRecipient(asset, holder, recipient);
        Account issuer = issuers.of(asset.id());
        String id = UUID.randomUUID().toString().replace("-", "");
        LostKeyRecovery recovery =
                new LostKeyRecovery(id, network, issuer.wallet(), asset.id(), holder, recipient, actor, true, null);
        Acceptance freeze = orders.order(
                issuer,
                List.of(new SetStanding(OperationKind.FREEZE, asset.id(), holder, "")),
                "",
                recovery.key(0),
                actor,
                _ -> add(recovery));
        return new Progress(recovery, List.of(freeze.transfer()));
    }

    private void add(LostKeyRecovery recovery) {
        if (!store.add(recovery, clock.millis() + CLAIM_MILLIS)) {
            throw new TransferRefusedException(
                    WalletProblem.RECOVERY_OPEN, "another recovery of this account has started at the same time");
        }
    }

    private void requireRecipient(AssetDefinition asset, PublicKey holder, PublicKey recipient) {
        if (holder.equals(recipient)) {
            throw ProblemException.malformed("`recipient` must be another account than `holder`");
        }
        LotsView.StandingView standing = Assets.standing(assets.lots(recipient, asset.id()), asset.id());
        if (standing.frozen()) {
            throw new ProblemException(RejectionReason.ACCOUNT_FROZEN, "the recipient's account is frozen");
        }
        if (asset.is(AssetFlag.MEMBERS_ONLY) && !standing.member()) {
            throw new ProblemException(RejectionReason.NOT_MEMBER, "the recipient is no member: admit it first");
        }
    }

    public Optional<Progress> find(String id) {
        return store.find(id).map(this::progress);
    }

    private Progress progress(LostKeyRecovery recovery) {
        List<String> keys =
                IntStream.range(0, MAX_STEPS).mapToObj(recovery::key).toList();
        return new Progress(
                recovery,
                transfers.findByIdempotencyKeys(recovery.network(), recovery.wallet(), keys).stream()
                        .sorted(Comparator.comparingInt(
                                each -> keys.indexOf(each.request().idempotencyKey())))
                        .toList());
    }

    /** Reads a recovery again, and takes the next step if the previous step has ended. */
    public Progress advance(String id) {
        Progress progress = find(id).orElseThrow();
        if (!progress.recovery().isOpen() || progress.awaited().isPresent()) {
            return progress;
        }
        BackgroundOrders.attempt("recovery " + id, () -> step(progress.recovery(), progress.transfers()))
                .filter(refusal -> !refusal.code().equals(WalletProblem.IDEMPOTENCY_KEY_REUSED.code()))
                .filter(refusal -> !refusal.code().equals(RejectionReason.UNKNOWN_HOLD.code()))
                .ifPresent(refusal -> store.end(id, refusal));
        return find(id).orElseThrow();
    }

    private void step(LostKeyRecovery recovery, List<Transfer> done) {
        CurrentNetwork.require(nodes, "the recovery", recovery.network());
        // A payee can release a hold first, so a release that has failed is no reason to stop.
        Optional<Transfer> last = done.reversed().stream()
                .filter(each -> each.state() == TransferState.FINAL || !isRelease(each))
                .findFirst();
        if (last.filter(each -> each.state() == TransferState.FINAL).isEmpty()) {
            Transfer.Reason reason = last.map(each -> each.status().reason()).orElse(null);
            store.end(
                    recovery.id(),
                    Objects.requireNonNullElse(reason, new Transfer.Reason(Transfer.NETWORK_RESET, null)));
            return;
        }
        long height = Objects.requireNonNull(last.orElseThrow().height());
        List<AssetOperation> releases = releases(recovery, height);
        // The lots are read after the holds, so they include a hold that ends meanwhile.
        LotsView view = assets.lots(recovery.holder(), recovery.asset(), height);
        long units = Assets.unexpired(view, recovery.asset()).values().stream()
                .limit(LOTS_AT_ONCE)
                .mapToLong(Long::longValue)
                .sum();
        if (units == 0 && releases.isEmpty()) {
            store.end(recovery.id(), null);
        } else if (!Assets.standing(view, recovery.asset()).frozen()) {
            store.end(recovery.id(), new Transfer.Reason("unfrozen", "the account was unfrozen meanwhile"));
        } else if (done.size() == MAX_STEPS) {
            store.end(
                    recovery.id(),
                    new Transfer.Reason(
                            RejectionReason.SIZE_LIMIT.code(),
                            "points are left after the last step: start another recovery"));
        } else if (releases.isEmpty()) {
            order(
                    recovery,
                    List.of(new Reclaim(
                            recovery.asset(), recovery.holder(), recovery.recipient(), Placeholders.NO_LOT, units, "")),
                    done.size());
        } else {
            order(recovery, releases, done.size());
        }
    }

    private static boolean isRelease(Transfer step) {
        return step.order() instanceof Order.Assets it
                && it.operations().requested().getFirst() instanceof HoldOperation;
    }

    /** Held points must return to the frozen account before they can be reclaimed. */
    private List<AssetOperation> releases(LostKeyRecovery recovery, long leastHeight) {
        if (!holds.exist()) {
            return List.of();
        }
        Holds.Page page = holds.page(new HoldQuery(recovery.holder(), null, recovery.asset()), null, LOTS_AT_ONCE);
        if (page.height() < leastHeight) {
            throw new NodeUnavailableException("the best node does not have block " + leastHeight + " yet");
        }
        return page.holds().stream()
                .<AssetOperation>map(HoldOperation.Release::new)
                .toList();
    }

    private void order(LostKeyRecovery recovery, List<AssetOperation> operations, int step) {
        Account issuer = issuers.of(recovery.asset());
        if (!issuer.wallet().equals(recovery.wallet())) {
            throw new ProblemException(RejectionReason.NOT_ISSUER, "the asset was handed over meanwhile");
        }
        orders.order(issuer, operations, "", recovery.key(step), recovery.actor());
    }

    /** Continues the recoveries that no request waits for. */
    public void round() {
        long now = clock.millis();
        store.claimDue(now, now + CLAIM_MILLIS).forEach(this::advance);
    }
}
