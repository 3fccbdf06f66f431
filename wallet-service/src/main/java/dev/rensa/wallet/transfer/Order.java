package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.asset.OperationList;
import java.util.List;
import java.util.Map;

/** What a transfer is to pay: coins, or operations on assets. Its transaction adds the sender and the nonce. */
public sealed interface Order {

    Amount fee();

    /** At most 256 bytes of UTF-8. */
    String memo();

    /**
     * The coins that the sender pays, with the fee.
     *
     * @throws ArithmeticException if that is beyond 2⁶³ − 1 mon
     */
    Amount cost();

    /** The number of lines that it is in a payout. */
    int lines();

    Order withFee(Amount newFee);

    /** An order of the same kind and with the same signed deadline that only uses up the nonce. */
    Order cancelling(PublicKey sender, Amount newFee);

    /** The transaction that pays this order, without its signature. */
    Unsigned toBody(int networkId, PublicKey sender, long nonce);

    /** Whether a transaction pays this order. Its fee, deadline and lots may differ. */
    boolean isPaidBy(Transaction candidate);

    /** Whether a transaction only uses up a nonce, as one that cancels this order does. */
    default boolean isCancelledBy(Transaction candidate) {
        return switch (this) {
            case Coins coins -> coins.cancelling(candidate.sender(), fee()).isPaidBy(candidate);
            case Assets _ ->
                candidate instanceof AssetTransaction it && it.operations().isEmpty();
        };
    }

    /** The transaction that cancels it, in words. */
    default String describeCancellation() {
        return switch (this) {
            case Coins _ -> "a payment of 1 mon to its own account";
            case Assets _ -> "a transaction without operations";
        };
    }

    /** The body of a transaction of either version. */
    interface Unsigned {
        Transaction sign(PrivateKey key, BlockHash network, byte[] auxiliaryRandomness);
    }

    /**
     * A payment of coins.
     *
     * @param amount at least 1 mon
     * @param validUntil last height at which it may be mined; 0 for always
     * @param expiresAtMillis when the wallet gives it up, by its own clock; or {@link #NO_EXPIRY}
     */
    record Coins(PublicKey recipient, Amount amount, Amount fee, long validUntil, String memo, long expiresAtMillis)
            implements Order {

        /** The {@code expiresAtMillis} of an order that only its height limits. */
        public static final long NO_EXPIRY = 0;

        /** One mon from an account to itself. It uses up a nonce, to fill a gap or to cancel a transfer. */
        public static Coins selfPayment(PublicKey account, Amount fee, long validUntil) {
            return new Coins(account, Amount.ofMon(1), fee, validUntil, "", NO_EXPIRY);
        }

        boolean isSelfPaymentOf(PublicKey account) {
            return recipient.equals(account) && amount.mon() == 1 && memo.isEmpty();
        }

        @Override
        public Amount cost() {
            return amount.plus(fee);
        }

        @Override
        public int lines() {
            return 1;
        }

        @Override
        public Coins withFee(Amount newFee) {
            return new Coins(recipient, amount, newFee, validUntil, memo, expiresAtMillis);
        }

        public Coins withValidUntil(long height) {
            return new Coins(recipient, amount, fee, height, memo, expiresAtMillis);
        }

        @Override
        public Coins cancelling(PublicKey sender, Amount newFee) {
            return selfPayment(sender, newFee, validUntil);
        }

        @Override
        public Unsigned toBody(int networkId, PublicKey sender, long nonce) {
            return new TransferBody(networkId, sender, nonce, recipient, amount, fee, validUntil, memo)::sign;
        }

        @Override
        public boolean isPaidBy(Transaction candidate) {
            return candidate instanceof CoinTransaction coin
                    && coin.recipient().equals(recipient)
                    && coin.amount().equals(amount)
                    && coin.memo().equals(memo);
        }
    }

    /**
     * Operations on assets. They cost no coins except the fee, and those that are held or paid as a price.
     *
     * @param memo of the request. It is not signed, because each operation has a memo of its own
     */
    record Assets(OperationList operations, Amount fee, String memo) implements Order {

        /** No operations and no deadline. It uses up a nonce, to fill a gap. */
        public static Assets empty(Amount fee) {
            return new Assets(OperationList.of(Map.of(), List.of(), 0), fee, "");
        }

        @Override
        public Amount cost() {
            // A stranger sets a price, and the check of the funds must refuse one that has no sum with the fee.
            return Amount.ofMon(
                    Math.min(AssetBody.coinsSpentBy(operations.plan()), Long.MAX_VALUE - fee.mon()) + fee.mon());
        }

        @Override
        public int lines() {
            return operations.requested().size();
        }

        @Override
        public Assets withFee(Amount newFee) {
            return new Assets(operations, newFee, memo);
        }

        /** Whether it reserves coins in a hold, or pays a price in coins. Lists of coins show such a request. */
        public boolean spendsCoins() {
            return AssetBody.coinsSpentBy(operations.requested()) > 0;
        }

        public Assets withOperations(OperationList others) {
            return new Assets(others, fee, memo);
        }

        public Assets withDeadline(long validUntilMillis) {
            return withOperations(operations.withDeadline(validUntilMillis));
        }

        /** The same request, paid with other lots or without some lines. */
        public Assets withPlan(List<AssetOperation> plan) {
            return withOperations(operations.withPlan(plan));
        }

        @Override
        public Assets cancelling(PublicKey sender, Amount newFee) {
            return withPlan(List.of()).withFee(newFee);
        }

        @Override
        public Unsigned toBody(int networkId, PublicKey sender, long nonce) {
            return new AssetBody(networkId, sender, nonce, fee, operations.validUntilMillis(), operations.plan())::sign;
        }

        @Override
        public boolean isPaidBy(Transaction candidate) {
            return candidate instanceof AssetTransaction it && operations.isPaidBy(it.operations());
        }
    }
}
