package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.exception.FlywayValidateException;

/** Migrates a database to this version's schema. After a failure the former version can still use it. */
public final class Schema {

    private static final Set<MigrationState> NEWER =
            EnumSet.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED);

    private Schema() {}

    /**
     * Migrates the database. A schema that is newer than the migrations is accepted.
     *
     * @param firstRelease the last migration of the first release. No replica runs beside those up to it. The later
     *     ones run statement by statement on PostgreSQL.
     * @param incompatible the message if another version made the database and its data cannot be carried over
     * @param refusals names of the constraints with which migrations refuse such data
     * @throws IllegalStateException if the database cannot be used
     */
    public static void migrate(Flyway flyway, String firstRelease, String incompatible, String... refusals) {
        try {
            if (dialect(flyway) == Dialect.POSTGRESQL) {
                new OnlineMigration(flyway).run(firstRelease);
            } else {
                flyway.migrate();
            }
        } catch (FlywayException | SQLException e) {
            String reason = String.valueOf(e.getMessage());
            boolean isIncompatible = e instanceof FlywayValidateException
                    || Arrays.stream(refusals).anyMatch(reason::contains);
            throw new IllegalStateException(
                    isIncompatible
                            ? incompatible
                            : "could not open or migrate the database; no data was lost. " + reason,
                    e);
        }
    }

    private static Dialect dialect(Flyway flyway) throws SQLException {
        try (Connection connection = flyway.getConfiguration().getDataSource().getConnection()) {
            return Dialect.of(connection);
        }
    }

    /** Refuses a schema that is newer than the migrations. */
    public static void requireNotNewer(Flyway flyway, String incompatible) {
        if (Arrays.stream(flyway.info().applied()).anyMatch(applied -> NEWER.contains(applied.getState()))) {
            throw new IllegalStateException(incompatible);
        }
    }
}
