package dev.rensa.service.database;

import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Outage;
import java.io.Serial;
import java.sql.SQLException;
import java.util.stream.Stream;

/** The database failed. After a write it is not known whether the write happened. */
public class DatabaseException extends RuntimeException implements Outage {

    @Serial
    private static final long serialVersionUID = 1L;

    public DatabaseException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether the connection broke, or the server shut down or became read-only, so that the statement is not at fault. */
    public boolean isLostServer() {
        return getCause() instanceof SQLException cause
                && Stream.of("08", "57P", "25").anyMatch(String.valueOf(cause.getSQLState())::startsWith);
    }

    @Override
    public Dependency dependency() {
        return Dependency.DATABASE;
    }
}
