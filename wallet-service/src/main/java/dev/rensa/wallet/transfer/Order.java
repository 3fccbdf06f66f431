package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;

/**
 * The content of a payment.
 *
 * @param amount at least 1 mon
 * @param validUntil last height at which it may be mined; 0 for always
 * @param memo at most 256 bytes of UTF-8
 */
public record Order(PublicKey recipient, Amount amount, Amount fee, long validUntil, String memo) {

    /**
     * The total cost to the sender.
     *
     * @throws ArithmeticException if that is beyond 2⁶³ − 1 mon
     */
    public Amount cost() {
        return amount.plus(fee);
    }

    Order withFee(Amount newFee) {
        return new Order(recipient, amount, newFee, validUntil, memo);
    }

    /** A payment that only uses up a nonce, to fill a gap or to cancel a transfer. */
    static Order selfPayment(PublicKey account, Amount fee, long validUntil) {
        return new Order(account, Amount.ofMon(1), fee, validUntil, "");
    }
}
