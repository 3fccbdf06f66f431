package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;

/** Orders without a fee or a deadline. */
public final class TestOrders {

    private TestOrders() {}

    public static Order.Coins coins(PublicKey recipient, long mon) {
        return coins(recipient, mon, "");
    }

    public static Order.Coins coins(PublicKey recipient, long mon, String memo) {
        return new Order.Coins(recipient, Amount.ofMon(mon), Amount.ZERO, 0, memo, Order.Coins.NO_EXPIRY);
    }
}
