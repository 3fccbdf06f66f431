package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import org.jspecify.annotations.Nullable;

/**
 * A payment of coins as the client wrote it. Null stands for a field that was left out.
 *
 * @param urgency only without a fee
 * @param validUntil last height at which it may be mined; 0 for always
 * @param validUntilMillis only without a height: when the wallet gives it up; 0 for never
 */
public record CoinDraft(
        PublicKey recipient,
        Amount amount,
        String memo,
        @Nullable Amount fee,
        @Nullable String urgency,
        @Nullable Long validUntil,
        @Nullable Long validUntilMillis) {
    public CoinDraft until(@Nullable Long timeMillis) {
        return new CoinDraft(recipient, amount, memo, fee, urgency, validUntil, timeMillis);
    }
}
