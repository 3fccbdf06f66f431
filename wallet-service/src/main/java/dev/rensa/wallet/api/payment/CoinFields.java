package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.transfer.Order;
import org.jspecify.annotations.Nullable;

/**
 * The fields for coins that every transfer has in responses and events. They were released before assets existed and
 * are required, so assets appear in them as 0 coins from the sender to itself.
 *
 * @param expiresAtMillis null if only the height counts
 */
public record CoinFields(
        PublicKey recipient,
        Amount amount,
        long validUntil,
        @Nullable Long expiresAtMillis) {

    public static CoinFields of(Order order, PublicKey sender) {
        return switch (order) {
            case Order.Coins coins ->
                new CoinFields(
                        coins.recipient(),
                        coins.amount(),
                        coins.validUntil(),
                        coins.expiresAtMillis() == Order.Coins.NO_EXPIRY ? null : coins.expiresAtMillis());
            case Order.Assets _ -> new CoinFields(sender, Amount.ZERO, 0, null);
        };
    }
}
