package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.ledgerrestore.Repayments;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Replaces asset transactions that the ledger does not accept any more, for example after a freeze or the end of a day.
 * The replacement has the same nonce, so the first one can never be mined beside it. It has other lots or fewer lines
 * of a payout. If nothing can be paid it has no operations, and the transfer fails when it is mined. Lost
 * transfers are left to {@link Repayments}.
 */
final class AssetReview {

    /** Transfers of one account per round. Each may need a hundred calls to a node. */
    private static final int MAX_PER_ROUND = 10;

    /**
     * New plans for a reclaim. A holder who is not frozen can outdate each of them, and all later transfers of the issuer
     * wait meanwhile.
     */
    private static final int MAX_RECLAIM_PLANS = 3;

    private static final Logger LOG = Logger.getLogger(AssetReview.class);

    private final TransferWriter writer;
    private final Assets assets;
    private final Predicate<Transfer> isLost;
    private final Task monitor;

    AssetReview(TransferWriter writer, Assets assets, Predicate<Transfer> isLost, Task monitor) {
        this.isLost = isLost;
        this.writer = writer;
        this.assets = assets;
        this.monitor = monitor;
    }

    /** The transfers to review: if the node lacks the account's next transaction, that one and those behind it. */
    private List<Transfer> candidates(AccountQueue queue, AccountView view) {
        boolean isBlocked = queue.holderOf(view.pendingNextNonce())
                .filter(next -> !next.paidOperations().isEmpty())
                .filter(next -> next.reasonCode() == null
                        ? next.state() == TransferState.SUBMITTED
                        : Obstacle.isRuleCode(next.reasonCode()))
                .isPresent();
        List<Transfer> candidates = new ArrayList<>();
        for (Transfer transfer : isBlocked ? queue.underWay() : List.<Transfer>of()) {
            long nonce = nonceOf(transfer);
            List<AssetOperation> operations = transfer.paidOperations();
            if (nonce >= view.pendingNextNonce() && !operations.isEmpty()) {
                if (isLost.test(transfer)) {
                    break;
                }
                candidates.add(transfer);
            }
            // A planning state lacks the effects of an operation that is not mined, such as the admission of a member.
            if (candidates.size() == MAX_PER_ROUND
                    || (nonce >= view.nextNonce() && operations.stream().anyMatch(SetStanding.class::isInstance))) {
                break;
            }
        }
        return candidates;
    }

    /** Returns the transfers that have a new transaction. */
    List<Transfer> review(BlockHash network, PublicKey sender, AccountView view, Supplier<FeesView> fees) {
        List<Transfer> candidates = writer.call(
                network,
                state -> state.leases().holds(sender) ? candidates(state.open().queue(sender), view) : List.of());
        long fillerFee = candidates.isEmpty() ? 0 : NonceGapFiller.requiredFee(fees.get());
        List<Transfer> replaced = new ArrayList<>();
        for (Transfer seen : candidates) {
            monitor.alive();
            PlanningState planningState = assets.planningState(
                    seen.sender(), offered(seen).operations().requested(), true);

            writer.call(network, state -> review(state, seen, planningState, fillerFee))
                    .ifPresent(replaced::add);
            if (replaced.isEmpty()) {
                // The first one stays, so the others only wait for it.
                break;
            }
        }
        return replaced;
    }

    private static Optional<Transfer> review(
            WriterState state, Transfer seen, PlanningState planningState, long fillerFee) {
        Transfer current = state.open().current(seen.id());
        if (current == null
                || !current.state().isUnderWay()
                || !Objects.equals(current.transaction(), seen.transaction())
                || nonceOf(current) < planningState.nextNonce()) {
            return Optional.empty();
        }
        OpenOperations earlier = new OpenOperations();
        state.open().queue(current.sender()).underWay().stream()
                .filter(other -> nonceOf(other) >= planningState.nextNonce() && nonceOf(other) < nonceOf(current))
                .forEach(other -> earlier.add(other.sender(), other.paidOperations()));
        OperationPlanner check = new OperationPlanner(planningState, earlier);
        List<AssetOperation> signed = current.paidOperations();
        if (check.refusal(signed).isEmpty() && !check.clearsTooEarly(signed)) {
            return Optional.empty();
        }
        try {
            OperationPlanner.Plan plan = outrun(current)
                    .orElseGet(() -> new OperationPlanner(planningState, earlier)
                            .plan(offered(current).operations()));
            Transfer replaced = replace(state, current, plan, fillerFee);
            state.journal().commit();
            return Optional.of(replaced);
        } catch (VaultLockedException | VaultException e) {
            LOG.debugf("transfer %s waits for its key: %s", current.id(), e.getMessage());
            return Optional.empty();
        }
    }

    /** The end of a reclaim that has had all its plans. */
    private static Optional<OperationPlanner.Plan> outrun(Transfer transfer) {
        List<AssetOperation> requested = offered(transfer).operations().requested();
        long plans = transfer.transactions().stream()
                .map(each -> each instanceof AssetTransaction it ? it.operations() : List.of())
                .distinct()
                .count();
        return requested.stream()
                .filter(each -> each instanceof Reclaim && plans > MAX_RECLAIM_PLANS)
                .findFirst()
                .map(reclaim -> new Obstacle(
                        requested.indexOf(reclaim),
                        RejectionReason.INSUFFICIENT_LOT,
                        "the holder keeps moving the lots: use a recovery, which freezes the account first"))
                .map(obstacle -> new OperationPlanner.Plan(List.of(), List.of(obstacle)));
    }

    /** A replacement never costs more than the client offered. */
    private static Transfer replace(WriterState state, Transfer transfer, OperationPlanner.Plan plan, long fillerFee) {
        Order.Assets offered = offered(transfer);
        Order order = offered.withPlan(plan.operations());
        String cause = "its lots were chosen again";
        if (plan.operations().isEmpty()) {
            order = order.withFee(Amount.ofMon(Math.min(offered.fee().mon(), fillerFee)));
            cause = "to be ended by a transaction without operations, because "
                    + plan.obstacles().getFirst().detail();
        } else if (!plan.obstacles().isEmpty()) {
            cause = "packed again without " + plan.obstacles().size() + " of its lines";
        }
        return state.sequencer()
                .signReplacement(transfer.withObstacles(plan.obstacles()), order, Transition.WALLET, cause);
    }

    private static long nonceOf(Transfer signed) {
        return Objects.requireNonNull(signed.nonce(), "a signed transfer has a nonce");
    }

    /** A candidate has operations, so its order is one of assets. */
    private static Order.Assets offered(Transfer candidate) {
        return (Order.Assets) candidate.offeredOrder();
    }
}
