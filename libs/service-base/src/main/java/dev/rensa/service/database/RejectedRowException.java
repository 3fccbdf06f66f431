package dev.rensa.service.database;

import java.io.Serial;

/** The database rejected the data of one row. Nothing was written. */
public final class RejectedRowException extends DatabaseException {

    @Serial
    private static final long serialVersionUID = 1L;

    public RejectedRowException(String message, Throwable cause) {
        super(message, cause);
    }
}
