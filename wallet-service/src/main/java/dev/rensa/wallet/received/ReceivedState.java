package dev.rensa.wallet.received;

import java.util.Locale;

/** The state of a received payment. */
public enum ReceivedState {
    /** It is in a canonical block. */
    MINED,
    /** Its block has the required number of confirmations. */
    FINAL,
    /** The payment is undone because its block was abandoned. Another block may still include it. */
    ORPHANED;

    /** The name in API and database. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The state of that code. */
    public static ReceivedState ofCode(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT));
    }
}
