package dev.rensa.wallet.transfer;

import java.util.Locale;

/** The state of a transfer. */
public enum TransferState {
    /** It is accepted and stored durably. */
    REQUESTED,
    /** It has a nonce. */
    RESERVED,
    /** Its bytes are fixed and durable. Only these bytes are sent from now on. */
    SIGNED,
    /** At least one node took it. */
    SUBMITTED,
    /** It is in a canonical block. */
    MINED,
    /** Its block has the required number of confirmations. */
    FINAL,
    /** It can never be mined; nothing was paid. */
    FAILED,
    /** Another transaction of the account used its nonce; nothing was paid by this one. */
    REPLACED,
    /** Its deadline passed, and it can never be mined; nothing was paid. */
    EXPIRED;

    /** Whether the wallet still has to do something for it. */
    public boolean isOpen() {
        return compareTo(FINAL) < 0;
    }

    /** Whether the transfer has ended without paying. */
    public boolean isUnpaid() {
        return compareTo(FINAL) > 0;
    }

    /** Whether it has bytes that are not known to be in a canonical block. */
    public boolean isUnderWay() {
        return this == SIGNED || this == SUBMITTED;
    }

    /** The name in API, database and logs. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The state of that code. */
    public static TransferState ofCode(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT));
    }
}
