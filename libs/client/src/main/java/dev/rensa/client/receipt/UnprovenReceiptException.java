package dev.rensa.client.receipt;

import dev.rensa.client.error.RensaException;

/** A receipt does not prove anything. */
public final class UnprovenReceiptException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String reason;

    UnprovenReceiptException(String reason) {
        super("the receipt is not valid: " + reason, null);
        this.reason = reason;
    }

    /** Why, for people: a clause such as "the block does not contain the transaction". */
    public String reason() {
        return reason;
    }
}
