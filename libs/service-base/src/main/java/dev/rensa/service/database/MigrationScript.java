package dev.rensa.service.database;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.flywaydb.core.api.CoreMigrationType;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.Configuration;

/** Reads the statements of a migration. Flyway's parser is not part of its public API. */
public final class MigrationScript {

    private static final String FOLDER = "db/migration/";
    private static final Pattern COMMENT_LINE = Pattern.compile("^\\s*--.*$", Pattern.MULTILINE);
    private static final Pattern END_OF_STATEMENT = Pattern.compile(";\\s*$", Pattern.MULTILINE);

    private MigrationScript() {}

    /** The statements of a file, each of which must end its line, or those of a {@link StatementMigration}. */
    public static List<String> statements(Configuration flyway, MigrationInfo migration) throws SQLException {
        try {
            return migration.getType() == CoreMigrationType.JDBC
                    ? ofClass(flyway, migration.getScript())
                    : ofFile(flyway, migration.getScript());
        } catch (IOException | ReflectiveOperationException e) {
            throw new FlywayException("could not read the migration " + migration.getScript(), e);
        }
    }

    private static List<String> ofClass(Configuration flyway, String name)
            throws ReflectiveOperationException, SQLException {
        StatementMigration migration = Class.forName(name, true, flyway.getClassLoader())
                .asSubclass(StatementMigration.class)
                .getConstructor()
                .newInstance();
        try (Connection connection = flyway.getDataSource().getConnection()) {
            return migration.statements(new Sql(connection), Dialect.of(connection));
        }
    }

    private static List<String> ofFile(Configuration flyway, String name) throws IOException {
        // Quarkus names a file with its folder, and Flyway alone without it.
        String path = name.startsWith(FOLDER) ? name : FOLDER + name;
        String text;
        try (InputStream file = flyway.getClassLoader().getResourceAsStream(path)) {
            text = new String(Objects.requireNonNull(file, name).readAllBytes(), StandardCharsets.UTF_8);
        }
        for (Map.Entry<String, String> placeholder : flyway.getPlaceholders().entrySet()) {
            text = text.replace("${" + placeholder.getKey() + "}", placeholder.getValue());
        }
        return END_OF_STATEMENT
                .splitAsStream(COMMENT_LINE.matcher(text).replaceAll(""))
                .map(String::strip)
                .filter(statement -> !statement.isEmpty())
                .toList();
    }
}
