package dev.rensa.protocol.receipt;

/** A receipt is invalid. The message says why, in words that follow "the receipt is invalid:". */
public final class InvalidReceiptException extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidReceiptException(String message) {
        super(message);
    }
}
