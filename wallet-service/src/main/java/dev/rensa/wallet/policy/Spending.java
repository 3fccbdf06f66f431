package dev.rensa.wallet.policy;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;

/** A payment as a policy sees it. */
public record Spending(PublicKey recipient, Amount amount, Amount fee) {

    /** Amount plus fee, in mon. */
    public long cost() {
        return amount.plus(fee).mon();
    }
}
