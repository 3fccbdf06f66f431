package dev.rensa.client.receipt;

import dev.rensa.client.error.RensaException;

/** A receipt does not prove anything. */
public final class UnprovenReceiptException extends RensaException {
    private static final long serialVersionUID = 1;

    UnprovenReceiptException(String reason) {
        super("the receipt is not valid: " + reason, null);
    }
}
