package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.step.StepKind;
import dev.rensa.wallet.transfer.tracking.ChainFollower;
import dev.rensa.wallet.transfer.tracking.LostPayments;
import dev.rensa.wallet.transfer.tracking.OverdueTransfers;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.FailureLog;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Pays transfers again that were final before the chain lost them. Their clients were told that they are paid, so they
 * keep their amounts and lots, and no deadline ends them. Each new signature has the old nonce, so at most one
 * transaction is mined. Used by the tracker thread, or by the writer thread while the tracker waits for it.
 */
public final class Repayments implements LostPayments {
    private static final Logger LOG = Logger.getLogger(Repayments.class);

    /** How long a refused transfer waits for the lost payments of other programs. The whole account waits meanwhile. */
    static final Duration PATIENCE = Duration.ofHours(1);

    /** How long a new signature is valid before the wallet renews it again. */
    private static final Duration VALID_FOR = Duration.ofHours(1);

    /** The same for coins: at least a quarter of an hour with the default spacing. */
    private static final int VALID_BLOCKS = 100_000;

    /** Refusals that no later transaction can remove. */
    private static final Set<String> PERMANENT_REFUSALS =
            Set.of(RejectionReason.WRONG_TOTALS.code(), RejectionReason.SYMBOL_TAKEN.code());

    private final TransferStore store;
    private final RefundedSales sales;
    private final LostTransferCheck lostCheck;
    private final TransferWriter writer;
    private final Assets assets;
    private final Nodes nodes;
    private final Clock clock;

    /** When each transfer was first seen to be lost. A restart only makes the wallet wait longer. */
    private final Map<TransferId, Long> sinceMillis = new HashMap<>();

    private ReplayOrder order = new ReplayOrder(List.of());
    private final Map<TransferId, RefundedSales.Missing> missingSales = new HashMap<>();
    private final FailureLog waiting = new FailureLog(Repayments.class);

    /** The last result of {@link #reopen}. The replay order is incomplete while this is false. */
    private boolean areAllReopened;

    /** Whether this round's node is an own node. The answers of other nodes never cause a transfer to be given up. */
    private boolean isTrusted;

    public Repayments(
            TransferStore store,
            RefundedSales sales,
            LostTransferCheck lostCheck,
            TransferWriter writer,
            Assets assets,
            Nodes nodes,
            Clock clock) {
        this.store = store;
        this.sales = sales;
        this.lostCheck = lostCheck;
        this.writer = writer;
        this.assets = assets;
        this.nodes = nodes;
        this.clock = clock;
    }

    @Override
    public boolean reopen(CanonicalChain chain, ChainFollower follower, boolean isOnChain) {
        areAllReopened = isOnChain && lostCheck.compare(chain, follower);
        return areAllReopened;
    }

    @Override
    public void refresh(BlockHash network, CanonicalChain chain, Task monitor) {
        List<LostTransfer> lost = store.lost(network);
        order = new ReplayOrder(lost);
        isTrusted = nodes.trusts(chain);
        if (!isTrusted && !lost.isEmpty()) {
            waiting.log("giving up a lost payment needs an own node. Name all of them in rensa.wallet.own-nodes");
        }
        missingSales.clear();
        for (LostTransfer each : lost) {
            monitor.alive();
            sales.missing(each.transfer(), chain)
                    .ifPresent(sale -> missingSales.put(each.transfer().id(), sale));
        }
        sinceMillis.keySet().retainAll(order.ids());
        order.ids().forEach(id -> sinceMillis.putIfAbsent(id, clock.millis()));
    }

    /** Also asks the store, because another replica may just have reopened the transfer. */
    @Override
    public boolean isOwed(Transfer transfer) {
        return isListed(transfer) || (!transfer.isBeingCancelled() && store.wasFinal(transfer.id()));
    }

    private boolean isListed(Transfer transfer) {
        return order.ids().contains(transfer.id()) && !transfer.isBeingCancelled();
    }

    @Override
    public Set<TransferId> renew(WriterState state, AccountQueue queue, AccountView view, ChainFollower follower) {
        long provenMillis =
                follower.reachedTip().map(StatusView::tipTimestampMillis).orElse(0L);
        long ledgerMillis = isTrusted
                ? follower.ledgerMillis()
                : Math.clamp(follower.ledgerMillis(), provenMillis, Math.max(provenMillis, clock.millis()));
        Set<TransferId> deferred = new HashSet<>();
        int signed = 0;
        for (Transfer transfer : order.ids().isEmpty() ? List.<Transfer>of() : queue.underWay()) {
            Transaction transaction = Objects.requireNonNull(transfer.transaction());
            if (!isListed(transfer) || transaction.nonce() < view.nextNonce()) {
                continue;
            }
            if (!deferred.isEmpty() || signed == OverdueTransfers.MAX_PER_CHECK || waits(transfer, ledgerMillis)) {
                deferred.add(transfer.id());
                continue;
            }
            Optional<String> obstacle = obstacle(transfer, view, isTrusted ? ledgerMillis : provenMillis);
            if (obstacle.isPresent()) {
                giveUp(state, transfer, obstacle.get());
                signed++;
            } else if (missingSales.containsKey(transfer.id())) {
                deferred.add(transfer.id());
            } else if (transaction.isExpiredAt(view.height() + 1, ledgerMillis)) {
                sign(
                        state,
                        transfer,
                        renewed(transfer, view, ledgerMillis),
                        "its deadline has passed since it was lost");
                signed++;
            }
        }
        for (Transfer transfer : queue.underWay()) {
            if (!state.phase().allows(RecoveryNeed.SUBMISSION) && mayOvertake(transfer)) {
                deferred.add(transfer.id());
            } else if (!deferred.contains(transfer.id())
                    && Objects.requireNonNull(transfer.nonce()) >= view.pendingNextNonce()) {
                followRenewedSales(state, transfer);
            }
        }
        state.journal().commit();
        return deferred;
    }

    /** A transfer that was never final could spend the funds that a lost transfer needs. */
    private boolean mayOvertake(Transfer transfer) {
        return !isListed(transfer) && !transfer.isGapFiller() && !transfer.isBeingCancelled();
    }

    private void followRenewedSales(WriterState state, Transfer transfer) {
        Order offered = transfer.offeredOrder();
        if (!new RenewedSales(store).withPresentIds(transfer.network(), offered).equals(offered)) {
            sign(state, transfer, offered, "the sale that it undoes was signed again");
        }
    }

    private boolean waits(Transfer transfer, long ledgerMillis) {
        return transfer.order() instanceof Order.Assets
                && (!areAllReopened || ledgerMillis == Long.MAX_VALUE || order.mustWait(transfer));
    }

    private static Order renewed(Transfer transfer, AccountView view, long ledgerMillis) {
        return switch (transfer.offeredOrder()) {
            case Order.Coins coins -> coins.withValidUntil(view.height() + VALID_BLOCKS);
            case Order.Assets it -> it.withDeadline(laterDeadline(it, ledgerMillis));
        };
    }

    /** A deadline moves by whole seconds, because its milliseconds can identify the till. */
    private static long laterDeadline(Order.Assets order, long ledgerMillis) {
        long latest = ledgerMillis + VALID_FOR.toMillis();
        return latest - Math.floorMod(latest - order.operations().validUntilMillis(), 1_000);
    }

    /**
     * Why a transfer can never be paid again. A coin transfer waits while its transaction is valid, because the account
     * cannot pay anything else meanwhile.
     */
    private Optional<String> obstacle(Transfer transfer, AccountView view, long ledgerMillis) {
        Transaction transaction = Objects.requireNonNull(transfer.transaction());
        Optional<String> shortage = Optional.of("the account lacks the coins")
                .filter(_ -> transaction.fee().isLessThan(transaction.cost())
                        && transaction.cost().mon() > view.balance()
                        && transaction.isExpiredAt(view.height() + 1, ledgerMillis)
                        && hasWaitedEnough(transfer));
        return switch (transfer.order()) {
            case Order.Coins _ -> shortage;
            case Order.Assets it ->
                transfer.paidOperations().stream()
                        .filter(Movement.class::isInstance)
                        .map(Movement.class::cast)
                        .filter(each -> each.lastDay()
                                .isBefore(
                                        it.operations().definition(each.asset()).dayAt(ledgerMillis)))
                        .findFirst()
                        .map(each -> "its expiry date " + each.lastDay() + " has passed")
                        .or(() -> lostSale(transfer))
                        .or(() -> passedDeadline(transfer, ledgerMillis))
                        .or(() -> shortage);
        };
    }

    /** Nobody can place or take a hold after its deadline. Both legs of an exchange then stay unpaid. */
    private static Optional<String> passedDeadline(Transfer transfer, long ledgerMillis) {
        return transfer.paidOperations().stream()
                .flatMap(each -> each instanceof HoldOperation hold && !(hold instanceof HoldOperation.Release)
                        ? Stream.of(hold.terms())
                        : Stream.empty())
                .filter(terms -> terms.isLateAt(ledgerMillis))
                .findFirst()
                .map(terms ->
                        "the deadline " + Instant.ofEpochMilli(terms.deadlineMillis()) + " of its hold has passed");
    }

    private Optional<String> lostSale(Transfer refund) {
        return Optional.ofNullable(missingSales.get(refund.id()))
                .filter(missing -> missing.isGivenUp() || hasWaitedEnough(refund))
                .map(missing -> "the sale " + missing.sale() + " that it refunds is lost");
    }

    private boolean hasWaitedEnough(Transfer transfer) {
        long now = clock.millis();
        return areAllReopened
                && isTrusted
                && order.isFirst(transfer)
                && now - sinceMillis.getOrDefault(transfer.id(), now) >= PATIENCE.toMillis();
    }

    @Override
    public void review(BlockHash network, PublicKey sender) {
        if (order.ids().isEmpty() || !nodes.trustsBest()) {
            return;
        }
        Transfer seen = writer.call(
                        network,
                        state -> state.open().queue(sender).underWay().stream()
                                .filter(this::isListed)
                                .findFirst())
                .filter(next -> hasWaitedEnough(next) || isRefusedForGood(next))
                .orElse(null);
        if (seen == null || !(seen.order() instanceof Order.Assets it)) {
            return;
        }
        PlanningState now = assets.planningState(sender, it.operations().requested(), true);
        new OperationPlanner(now, new OpenOperations())
                .refusal(seen.paidOperations())
                .filter(_ -> nodes.trustsBest())
                .filter(_ -> now.nextNonce() <= Objects.requireNonNull(seen.nonce()))
                .ifPresent(refusal -> writer.run(network, state -> {
                    Transfer current = state.open().current(seen.id());
                    if (current != null && current.state().isUnderWay() && isListed(current)) {
                        if (!payOtherLines(state, current, now)) {
                            giveUp(state, current, refusal.detail());
                        }
                        state.journal().commit();
                    }
                }));
    }

    /** A late hold that is not open cannot be placed again, so its release need not wait for any lost transfer. */
    private boolean isRefusedForGood(Transfer transfer) {
        String code = String.valueOf(transfer.reasonCode());
        long ledgerMillis =
                nodes.ledger().map(StatusView.LedgerView::timeMillis).orElse(0L);
        return PERMANENT_REFUSALS.contains(code)
                || (code.equals(RejectionReason.UNKNOWN_HOLD.code())
                        && transfer.paidOperations().stream()
                                .allMatch(each -> !(each instanceof HoldOperation it)
                                        || it.terms().isLateAt(ledgerMillis)));
    }

    /** One refused customer must not take the points of the others. False if nothing of the transfer can be paid. */
    private static boolean payOtherLines(WriterState state, Transfer transfer, PlanningState now) {
        if (!transfer.isBundle()) {
            return false;
        }
        Order.Assets offered = (Order.Assets) transfer.offeredOrder();
        // A line that was left out earlier has had its own transfer since.
        OperationList paid = OperationList.of(offered.operations().definitions(), transfer.paidOperations(), 0);
        List<AssetOperation> rest = new OperationPlanner(now, new OpenOperations())
                .plan(paid.asLinesFrom(0))
                .operations();
        if (!offered.operations().isPaidBy(rest)) {
            return false;
        }
        sign(state, transfer, offered.withPlan(rest), "packed again without the lines that the ledger refuses");
        return true;
    }

    /** The transfer ends when its nonce is used, or when all its transactions have expired. */
    private static void giveUp(WriterState state, Transfer transfer, String why) {
        Order offered = transfer.offeredOrder();
        sign(
                state,
                transfer.withObstacles(List.of()),
                offered.cancelling(transfer.sender(), offered.fee()),
                StepKind.GIVEN_UP.cause(why));
    }

    private static void sign(WriterState state, Transfer transfer, Order next, String cause) {
        try {
            state.sequencer().signReplacement(transfer, next, Transition.WALLET, cause);
        } catch (VaultLockedException | VaultException e) {
            LOG.debugf("the lost transfer %s waits for its key: %s", transfer.id(), e.getMessage());
        }
    }
}
