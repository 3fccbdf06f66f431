package dev.rensa.wallet.transfer;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.OperationKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the lines of a payout move, if it is not the coin.
 *
 * @param kind {@code TRANSFER} or {@code ISSUE}
 * @param total units of all lines
 */
public record PayoutAsset(AssetDefinition definition, OperationKind kind, long total) {

    /** Sums the orders of a payout whose lines are covered, so the sum fits. Null for coins. */
    public static @Nullable PayoutAsset of(List<Order> orders) {
        if (!(orders.getFirst() instanceof Order.Assets first)) {
            return null;
        }
        AssetOperation line = first.operations().requested().getFirst();
        long total = orders.stream()
                .flatMap(order -> ((Order.Assets) order).operations().requested().stream())
                .mapToLong(each -> ((Movement) each).amount())
                .sum();
        return new PayoutAsset(first.operations().definition(line.asset()), line.kind(), total);
    }
}
