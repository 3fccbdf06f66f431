package dev.rensa.explorer.app;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.jspecify.annotations.Nullable;

/** Migrates the database to this version's schema. */
final class Schema {

    private static final Set<MigrationState> NEWER =
            EnumSet.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED);

    private Schema() {}

    /**
     * Migrates it, or leaves it as it was.
     *
     * @param remedy what to do with an incompatible database
     * @throws IllegalStateException if a version with other tables made it, even a newer one
     */
    static void migrate(Flyway flyway, String remedy) {
        // Flyway itself accepts a schema that is newer than its migrations.
        if (Arrays.stream(flyway.info().applied()).anyMatch(applied -> NEWER.contains(applied.getState()))) {
            throw otherTables(remedy, null);
        }
        try {
            flyway.migrate();
        } catch (FlywayValidateException e) {
            throw otherTables(remedy, e);
        }
    }

    private static IllegalStateException otherTables(String remedy, @Nullable FlywayValidateException cause) {
        return new IllegalStateException(
                "Another version of the explorer made its database with a different schema. Everything except the history"
                        + " can be rebuilt from the nodes: " + remedy
                        + ", and start the explorer again; it rebuilds its index.",
                cause);
    }
}
