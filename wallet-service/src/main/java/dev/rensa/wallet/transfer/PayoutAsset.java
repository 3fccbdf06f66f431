package dev.rensa.wallet.transfer;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.asset.AssetOrder;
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
        AssetOrder first = orders.getFirst().assets();
        if (first == null) {
            return null;
        }
        AssetOperation line = first.wanted().getFirst();
        long total = orders.stream()
                .flatMap(order -> order.requireAssets().wanted().stream())
                .mapToLong(each -> ((Movement) each).amount())
                .sum();
        return new PayoutAsset(first.definition(line.asset()), line.kind(), total);
    }
}
