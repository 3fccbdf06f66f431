package dev.rensa.service.database;

import java.io.Serial;

/** The database failed. After a write it is not known whether the write happened. */
public class DatabaseException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    public DatabaseException(String message, Throwable cause) {
        super(message, cause);
    }
}
