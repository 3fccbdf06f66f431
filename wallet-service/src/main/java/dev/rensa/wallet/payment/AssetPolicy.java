package dev.rensa.wallet.payment;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.AssetOrder;
import dev.rensa.wallet.asset.AssetSnapshot;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import java.util.ArrayList;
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
     * Gives each reclaim of everything the amount that it would take now. It could otherwise take more than was counted
     * or approved.
     *
     * @throws TransferRefusedException if the request cannot be carried out now
     */
    static PreparedTransfer withFixedAmounts(PreparedTransfer transfer) {
        TransferRequest request = transfer.request();
        Order order = request.order();
        AssetOrder assets = order.assets();
        if (assets == null || assets.wanted().stream().noneMatch(AssetPolicy::takesAll)) {
            return transfer;
        }
        AssetOrder fixed = AssetOrder.of(
                        assets.definitions(),
                        fixed(assets, Objects.requireNonNull(request.snapshot())),
                        assets.validUntilMillis())
                .withValidities(assets.validities());
        return new PreparedTransfer(
                new TransferRequest(
                        request.network(),
                        request.from(),
                        Order.ofAssets(order.recipient(), fixed, order.fee(), order.memo()),
                        request.idempotencyKey(),
                        request.requestHash(),
                        request.actor(),
                        request.approval(),
                        request.snapshot()),
                transfer.sender(),
                transfer.namesDeadline());
    }

    private static List<AssetOperation> fixed(AssetOrder order, AssetSnapshot snapshot) {
        OperationPlanner.Plan plan = new OperationPlanner(snapshot, new OpenOperations()).plan(order);
        if (!plan.obstacles().isEmpty()) {
            throw new TransferRefusedException(order.describe(plan.obstacles().getFirst()));
        }
        List<List<AssetOperation>> parts = order.partsIn(plan.operations());
        List<AssetOperation> fixed = new ArrayList<>(order.wanted());
        for (int index = 0; index < fixed.size(); index++) {
            if (fixed.get(index) instanceof AssetOperation.Reclaim it && takesAll(it)) {
                long units = parts.get(index).stream()
                        .mapToLong(part -> ((AssetOperation.Movement) part).amount())
                        .sum();
                if (units == 0) {
                    throw ProblemException.malformed(
                            "operation " + index + " (reclaim) overlaps another one: give its `quantity`");
                }
                fixed.set(
                        index,
                        new AssetOperation.Reclaim(
                                it.asset(), it.holder(), it.recipient(), it.lastDay(), units, it.memo()));
            }
        }
        return fixed;
    }

    private static boolean takesAll(AssetOperation operation) {
        return operation instanceof AssetOperation.Movement it && AssetOrder.takesAll(it);
    }
}
