package dev.rensa.service.database;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.migration.JavaMigration;
import org.flywaydb.core.api.resource.LoadableResource;

/** Recognises a current database with one query, so that a start need not run Flyway. */
public final class AppliedMigrations {

    /** A row of Flyway's history. A missing checksum counts as 0. */
    private record Migration(String script, int checksum, boolean succeeded) {}

    private AppliedMigrations() {}

    /**
     * Whether the database has exactly this version's migrations, with their checksums. Flyway must decide and explain
     * every other case.
     */
    public static boolean areCurrent(Flyway flyway) {
        Configuration settings = flyway.getConfiguration();
        // Only Quarkus' build lists the migrations. Flyway alone must search the class path.
        if (settings.getResourceProvider() == null || settings.getJavaMigrationClassProvider() == null) {
            return false;
        }
        try {
            return applied(settings).equals(built(settings));
        } catch (SQLException | IOException | ReflectiveOperationException _) {
            return false;
        }
    }

    private static Set<Migration> applied(Configuration settings) throws SQLException {
        try (Connection connection = settings.getDataSource().getConnection()) {
            return new HashSet<>(new Sql(connection)
                    .query(
                            "SELECT script, checksum, success FROM " + settings.getTable()
                                    + " WHERE type <> 'BASELINE'",
                            row -> new Migration(fileName(row.getString(1)), row.getInt(2), row.getBoolean(3))));
        }
    }

    private static Set<Migration> built(Configuration settings) throws IOException, ReflectiveOperationException {
        Set<Migration> built = new HashSet<>();
        for (LoadableResource file :
                settings.getResourceProvider().getResources("", settings.getSqlMigrationSuffixes())) {
            built.add(new Migration(file.getFilename(), checksum(file), true));
        }
        for (Class<? extends JavaMigration> type :
                settings.getJavaMigrationClassProvider().getClasses()) {
            Integer checksum = type.getConstructor().newInstance().getChecksum();
            built.add(new Migration(type.getName(), Objects.requireNonNullElse(checksum, 0), true));
        }
        return built;
    }

    /** Flyway's checksum, which ignores line ends. */
    private static int checksum(LoadableResource file) throws IOException {
        CRC32 sum = new CRC32();
        try (Reader text = file.read()) {
            text.readAllLines().forEach(line -> sum.update(line.getBytes(StandardCharsets.UTF_8)));
        }
        return (int) sum.getValue();
    }

    /** Quarkus records a file with its folder, and Flyway alone without it. */
    private static String fileName(String script) {
        return script.substring(script.lastIndexOf('/') + 1);
    }
}
