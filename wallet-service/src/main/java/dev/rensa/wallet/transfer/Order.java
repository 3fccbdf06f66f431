package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;

/**
 * The content of a payment.
 *
 * @param amount at least 1 mon
 * @param validUntil last height at which it may be mined; 0 for always
 * @param memo at most 256 bytes of UTF-8
 */
public record Order(PublicKey recipient, Amount amount, Amount fee, long validUntil, String memo) {

    /** An order without fee, expiry or memo. */
    public static Order of(PublicKey recipient, Amount amount) {
        return new Order(recipient, amount, Amount.ZERO, 0, "");
    }

    /**
     * The total cost to the sender.
     *
     * @throws ArithmeticException if that is beyond 2⁶³ − 1 mon
     */
    public Amount cost() {
        return amount.plus(fee);
    }

    public Order withFee(Amount newFee) {
        return new Order(recipient, amount, newFee, validUntil, memo);
    }

    public Order withValidUntil(long height) {
        return new Order(recipient, amount, fee, height, memo);
    }

    public Order withMemo(String newMemo) {
        return new Order(recipient, amount, fee, validUntil, newMemo);
    }

    /** The unsigned transaction that pays this order. */
    public TransferBody toBody(int networkId, PublicKey sender, long nonce) {
        return new TransferBody(networkId, sender, nonce, recipient, amount, fee, validUntil, memo);
    }

    /** Whether a transaction pays this order. Its fee and expiry may differ. */
    boolean isPaidBy(Transaction candidate) {
        return candidate.recipient().equals(recipient)
                && candidate.amount().equals(amount)
                && candidate.memo().equals(memo);
    }

    /** A payment that only uses up a nonce, to fill a gap or to cancel a transfer. */
    public static Order selfPayment(PublicKey account, Amount fee, long validUntil) {
        return of(account, Amount.ofMon(1)).withFee(fee).withValidUntil(validUntil);
    }
}
