package dev.rensa.wallet.payment;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.transfer.Order;
import java.util.List;
import java.util.stream.Stream;

/** Converts orders to the amounts and recipients that a spending policy checks. */
final class Spendings {

    private Spendings() {}

    static Spending of(Order order) {
        return switch (order) {
            case Order.Coins coins -> new Spending(coins.recipient(), coins.amount(), coins.fee());
            case Order.Assets assets ->
                Spending.of(assets.operations().atMost(), assets.operations()::definition, assets.fee());
        };
    }

    /** A policy checks each line of a payout alone. Lines of an asset share one fee, which is checked after them. */
    static Stream<Spending> ofLines(Order order) {
        return switch (order) {
            case Order.Coins coins -> Stream.of(of(coins));
            case Order.Assets assets ->
                Stream.concat(
                        assets.operations().requested().stream()
                                .map(line -> Spending.of(List.of(line), assets.operations()::definition, Amount.ZERO)),
                        Stream.of(Spending.ofFee(assets.fee())));
        };
    }

    /** An order with a higher fee. Only the coins of operations count, because a fee does not change their assets. */
    static Spending ofRaise(Order order, Amount fee) {
        return switch (order) {
            case Order.Coins coins -> of(coins.withFee(fee));
            case Order.Assets assets -> new Spending(List.of(), assets.withFee(fee).cost().mon(), List.of());
        };
    }
}
