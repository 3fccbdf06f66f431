package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Chooses the lots of new requests, and refuses those that the ledger would refuse. Owned by the writer thread. */
final class AssetAdmission {

    private final Function<Transfer, Optional<Problem>> excessRefund;

    AssetAdmission(Function<Transfer, Optional<Problem>> excessRefund) {
        this.excessRefund = excessRefund;
    }

    /**
     * Plans all transfers of a request.
     *
     * @param isPaid whether a forgotten transaction may pay a transfer, which then needs no lots
     * @throws TransferRefusedException if an operation cannot be carried out
     */
    List<Transfer> plan(
            List<Transfer> requested, PlanningState planningState, OpenOperations open, Predicate<Transfer> isPaid) {
        OperationPlanner planner = new OperationPlanner(planningState, open);
        List<Transfer> planned = new ArrayList<>(requested.size());
        for (Transfer transfer : requested) {
            Order.Assets order = orderOf(transfer);
            OperationList operations = order.operations();
            if (isPaid.test(transfer)) {
                planned.add(transfer);
                continue;
            }
            if (operations.validUntilMillis() != 0 && operations.validUntilMillis() < planningState.timeMillis()) {
                throw new TransferRefusedException(new Rejection(
                        RejectionReason.EXPIRED,
                        "`validUntilMillis` has passed; the ledger time is " + planningState.timeMillis()));
            }
            excessRefund.apply(transfer).ifPresent(problem -> {
                throw new TransferRefusedException(WalletProblem.REFUND_ABOVE_SALE, problem);
            });
            OperationPlanner.Plan plan = planner.plan(operations);
            if (!plan.obstacles().isEmpty()) {
                throw refusal(planner, operations, plan.obstacles().getFirst());
            }
            planned.add(transfer.withOrder(order.withPlan(plan.operations())));
        }
        return planned;
    }

    private static TransferRefusedException refusal(
            OperationPlanner planner, OperationList operations, Obstacle obstacle) {
        TransferRefusedException refusal = new TransferRefusedException(operations.describe(obstacle));
        // The later lines of a payout have changed the planner's state.
        return obstacle.reason() != RejectionReason.INSUFFICIENT_FUNDS || operations.isSeparable()
                ? refusal
                : planner.shortage(operations, obstacle.index())
                        .map(figures ->
                                new TransferRefusedException(refusal.document().withFigures(figures)))
                        .orElse(refusal);
    }

    /** A new request with the lowest fee that the network accepts for it. */
    static Transfer withLeastFee(Transfer transfer, Amount minimumFee) {
        Order.Assets order = orderOf(transfer);
        return transfer.withOrder(
                order.withFee(OperationList.leastFee(order.operations().requested(), minimumFee)));
    }

    /** Only requests for assets have a {@link PlanningInput}, and only those come here. */
    private static Order.Assets orderOf(Transfer transfer) {
        return (Order.Assets) transfer.order();
    }
}
