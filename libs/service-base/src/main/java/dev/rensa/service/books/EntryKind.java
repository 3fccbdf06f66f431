package dev.rensa.service.books;

import java.util.List;
import java.util.Locale;

/** Why a balance changed. */
public enum EntryKind {
    /** Coins or a lot of the genesis. */
    ALLOCATION(1),
    /** Coins that were paid or received. */
    PAYMENT(2),
    FEE(3),
    /** Subsidy and fees of a block. */
    REWARD(4),
    ISSUE(5),
    TRANSFER(6),
    REDEEM(7),
    RECLAIM(8),
    /** What was left of a lot at the end of its last day, or has returned to it later from a hold. */
    EXPIRY(9),
    REFUND(10),
    REVOKE(11),
    /** What the account has reserved for a payee. */
    HOLD(12),
    /** What a payee has taken from a hold. The payee gains it, and the payer no longer has it on hold. */
    TAKE(13),
    /** What has returned from a hold: all of it, or what the payee has left. */
    RELEASE(14),
    /** The price of an exchange, paid or received. */
    PRICE(15);

    private static final List<EntryKind> ALL = List.of(values());

    private final int number;

    EntryKind(int number) {
        this.number = number;
    }

    public static EntryKind ofNumber(int number) {
        return ALL.get(number - 1);
    }

    /** The value in the database. */
    public int number() {
        return number;
    }

    /** Whether the amount only moves between what an account can spend and what it has on hold. */
    public boolean staysWithOwner() {
        return this == HOLD || this == RELEASE;
    }

    /** The name in the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
