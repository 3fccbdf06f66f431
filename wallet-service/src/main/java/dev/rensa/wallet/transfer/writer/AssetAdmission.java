package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.asset.AssetOrder;
import dev.rensa.wallet.asset.AssetSnapshot;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Chooses the lots of new requests, and refuses those that the ledger would refuse. Owned by the writer thread. */
final class AssetAdmission {

    private final Recognition recognition;

    AssetAdmission(Recognition recognition) {
        this.recognition = recognition;
    }

    /**
     * Plans all transfers of a request.
     *
     * @param isBehind whether the account may have transactions that the wallet has not examined
     * @throws TransferRefusedException if an operation cannot be carried out
     */
    List<Transfer> plan(
            List<Transfer> requested, AssetSnapshot snapshot, OpenOperations open, BooleanSupplier isBehind) {
        try {
            return planUnpaid(requested, snapshot, open, _ -> false);
        } catch (TransferRefusedException first) {
            // The obstacle may be that a forgotten request was carried out. A refusal would say that it was not.
            recognition.refresh();
            Recognition.Matches matches = recognition.search(requested);
            try {
                return planUnpaid(requested, snapshot, open, matches::mayBePaid);
            } catch (TransferRefusedException second) {
                throw isBehind.getAsBoolean() ? TransferRefusedException.reconciling() : second;
            }
        }
    }

    private static List<Transfer> planUnpaid(
            List<Transfer> requested, AssetSnapshot snapshot, OpenOperations open, Predicate<Transfer> isPaid) {
        OperationPlanner planner = new OperationPlanner(snapshot, open);
        List<Transfer> planned = new ArrayList<>(requested.size());
        for (Transfer transfer : requested) {
            Order.Assets order = orderOf(transfer);
            AssetOrder operations = order.operations();
            if (isPaid.test(transfer)) {
                planned.add(transfer);
                continue;
            }
            if (operations.validUntilMillis() != 0 && operations.validUntilMillis() < snapshot.timeMillis()) {
                throw new TransferRefusedException(new Rejection(
                        RejectionReason.EXPIRED,
                        "`validUntilMillis` has passed; the ledger time is " + snapshot.timeMillis()));
            }
            OperationPlanner.Plan plan = planner.plan(operations);
            if (!plan.obstacles().isEmpty()) {
                throw new TransferRefusedException(
                        operations.describe(plan.obstacles().getFirst()));
            }
            planned.add(transfer.ordering(order.withPlan(plan.operations())));
        }
        return planned;
    }

    /** A new request with the lowest fee that the network accepts for it. */
    static Transfer withLeastFee(Transfer transfer, Amount minimumFee) {
        Order.Assets order = orderOf(transfer);
        return transfer.ordering(
                order.withFee(AssetOrder.leastFee(order.operations().wanted(), minimumFee)));
    }

    /** Only requests for assets have a {@link PlanningInput}, and only those come here. */
    private static Order.Assets orderOf(Transfer transfer) {
        return (Order.Assets) transfer.order();
    }
}
