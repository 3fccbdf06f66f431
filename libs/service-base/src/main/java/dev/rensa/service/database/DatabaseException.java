package dev.rensa.service.database;

import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Outage;
import java.io.Serial;

/** The database failed. After a write it is not known whether the write happened. */
public class DatabaseException extends RuntimeException implements Outage {

    @Serial
    private static final long serialVersionUID = 1L;

    public DatabaseException(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Dependency dependency() {
        return Dependency.DATABASE;
    }
}
