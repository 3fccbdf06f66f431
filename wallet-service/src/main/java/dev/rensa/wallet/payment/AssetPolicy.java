package dev.rensa.wallet.payment;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.asset.AssetOrder;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Shows orders of assets to a policy. */
final class AssetPolicy {

    private AssetPolicy() {}

    /** The lines of a payout are checked one by one, as lines of coins are. The fee of their transfer is one more. */
    static Stream<Spending> lines(Order order) {
        AssetOrder assets = order.assets();
        return assets == null
                ? Stream.of(DailyLimit.spending(order))
                : Stream.concat(
                        assets.wanted().stream()
                                .map(line -> Spending.of(List.of(line), assets::definition, Amount.ZERO)),
                        Stream.of(Spending.ofFee(order.fee())));
    }

    /**
     * Limits each reclaim of everything to what it would take now, so that it takes no more than was counted or approved.
     * Nothing is refused here, because only the writer knows whether a forgotten request was carried out.
     */
    static PreparedTransfer withCeilings(PreparedTransfer transfer) {
        TransferRequest request = transfer.request();
        Order order = request.order();
        AssetOrder assets = order.assets();
        if (assets == null || assets.wanted().stream().noneMatch(AssetPolicy::takesAll)) {
            return transfer;
        }
        OperationPlanner planner =
                new OperationPlanner(Objects.requireNonNull(request.snapshot()), new OpenOperations());
        Order limited = Order.ofAssets(
                order.recipient(), assets.withCeilings(planner.ceilings(assets)), order.fee(), order.memo());
        return new PreparedTransfer(request.withOrder(limited), transfer.sender(), transfer.namesDeadline());
    }

    private static boolean takesAll(AssetOperation operation) {
        return operation instanceof AssetOperation.Movement it && AssetOrder.takesAll(it);
    }
}
