package dev.rensa.wallet.transfer;

import java.io.Serial;

/** The database rejected one row of a batch. Nothing was written. */
public final class RejectedRowException extends StoreException {

    @Serial
    private static final long serialVersionUID = 1L;

    public RejectedRowException(String message, Throwable cause) {
        super(message, cause);
    }
}
