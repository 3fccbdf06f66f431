package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.asset.AssetOrder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The content of a payment.
 *
 * @param amount at least 1 mon; 0 for assets
 * @param validUntil last height at which it may be mined; 0 for always
 * @param memo at most 256 bytes of UTF-8
 * @param assets null for a payment of coins
 * @param expiresAtMillis when the wallet gives up a payment of coins, by its own clock; 0 if only the height counts
 */
public record Order(
        PublicKey recipient,
        Amount amount,
        Amount fee,
        long validUntil,
        String memo,
        @Nullable AssetOrder assets,
        long expiresAtMillis) {

    /** A payment of coins. */
    public Order(PublicKey recipient, Amount amount, Amount fee, long validUntil, String memo) {
        this(recipient, amount, fee, validUntil, memo, null, 0);
    }

    /** Operations on assets. They move no coins, and the sender stands as the recipient. */
    public static Order ofAssets(PublicKey sender, AssetOrder assets, Amount fee, String memo) {
        return new Order(sender, Amount.ZERO, fee, 0, memo, assets, 0);
    }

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
        return new Order(recipient, amount, newFee, validUntil, memo, assets, expiresAtMillis);
    }

    public Order withValidUntil(long height) {
        return new Order(recipient, amount, fee, height, memo, assets, expiresAtMillis);
    }

    public Order withMemo(String newMemo) {
        return new Order(recipient, amount, fee, validUntil, newMemo, assets, expiresAtMillis);
    }

    public Order expiringAt(long millis) {
        return new Order(recipient, amount, fee, validUntil, memo, assets, millis);
    }

    /** The same assets, paid with other operations. */
    public Order withPlan(List<AssetOperation> operations) {
        return ofAssets(recipient, requireAssets().withPlan(operations), fee, memo);
    }

    public AssetOrder requireAssets() {
        return Objects.requireNonNull(assets, "the order is a payment of coins");
    }

    /** An order with the same expiry that only uses up the nonce. For assets it needs no coins except its fee. */
    public Order cancelling(PublicKey sender, Amount newFee) {
        return assets == null
                ? selfPayment(sender, newFee, validUntil)
                : withPlan(List.of()).withFee(newFee);
    }

    /** The unsigned transaction that pays this order of coins. */
    public TransferBody toBody(int networkId, PublicKey sender, long nonce) {
        return new TransferBody(networkId, sender, nonce, recipient, amount, fee, validUntil, memo);
    }

    /** Whether a transaction pays this order. Its fee and expiry may differ. */
    boolean isPaidBy(Transaction candidate) {
        return switch (candidate) {
            case CoinTransaction coin ->
                assets == null
                        && coin.recipient().equals(recipient)
                        && coin.amount().equals(amount)
                        && coin.memo().equals(memo);
            case AssetTransaction it -> assets != null && assets.isPaidBy(it.operations());
        };
    }

    /** A payment that only uses up a nonce, to fill a gap or to cancel a transfer. */
    public static Order selfPayment(PublicKey account, Amount fee, long validUntil) {
        return of(account, Amount.ofMon(1)).withFee(fee).withValidUntil(validUntil);
    }

    boolean isSelfPaymentOf(PublicKey account) {
        return recipient.equals(account) && amount.mon() == 1 && memo.isEmpty();
    }

    /** The number of lines that it is in a payout. */
    public int lines() {
        return assets == null ? 1 : assets.wanted().size();
    }
}
