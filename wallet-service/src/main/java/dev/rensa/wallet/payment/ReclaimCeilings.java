package dev.rensa.wallet.payment;

import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRequest;
import java.util.Objects;

/**
 * Limits each reclaim of everything to what it would take now. A policy can then count or approve that amount, and the
 * reclaim never takes more.
 */
final class ReclaimCeilings {

    private ReclaimCeilings() {}

    /** Refuses nothing, because only the writer knows whether a forgotten request was carried out. */
    static PreparedTransfer apply(PreparedTransfer transfer) {
        TransferRequest request = transfer.request();
        if (!(request.order() instanceof Order.Assets order)
                || order.operations().requested().stream().noneMatch(ReclaimCeilings::takesAll)) {
            return transfer;
        }
        OperationPlanner planner =
                new OperationPlanner(Objects.requireNonNull(request.planning()).state(), new OpenOperations());
        Order limited = order.withOperations(order.operations().withCeilings(planner.ceilings(order.operations())));
        return new PreparedTransfer(request.withOrder(limited), transfer.sender(), transfer.namesDeadline());
    }

    private static boolean takesAll(AssetOperation operation) {
        return operation instanceof AssetOperation.Movement it && OperationList.takesAll(it);
    }
}
