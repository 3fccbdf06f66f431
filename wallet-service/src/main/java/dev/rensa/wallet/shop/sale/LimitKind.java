package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.access.Till;

/** What a till counts against a daily limit. */
public enum LimitKind {
    CHARGE("charged"),
    EARN("given"),
    REFUND("refunded"),
    REVOKE("taken back");

    private final String stored;

    LimitKind(String stored) {
        this.stored = stored;
    }

    /** A part of the key of the day's sum. It never changes. */
    public String stored() {
        return stored;
    }

    long limitIn(Till.Allowance allowance) {
        return switch (this) {
            case CHARGE, REFUND -> allowance.maxCharge();
            case EARN, REVOKE -> allowance.maxEarn();
        };
    }
}
