package dev.rensa.service.database;

import java.sql.SQLException;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jboss.logging.Logger;

/**
 * Migrates PostgreSQL while replicas of an older release use it. Flyway would run a migration in one transaction, which
 * keeps all its tables locked until the last index is built. Here each statement runs alone, and Flyway only validates
 * and records the migrations.
 *
 * <p>A temporary list of finished statements lets the next start go on after a crash. Flyway's history changes only at
 * the end, so the older release still starts after an upgrade that was given up.
 */
final class OnlineMigration {

    private static final Logger LOG = Logger.getLogger(OnlineMigration.class);

    private final Flyway flyway;
    private final Configuration configuration;
    private final String finished;

    OnlineMigration(Flyway flyway) {
        this.flyway = flyway;
        this.configuration = flyway.getConfiguration();
        this.finished = configuration.getTable() + "_steps";
    }

    /** See {@link Schema#migrate}. */
    void run(String firstRelease) throws SQLException {
        if (flyway.info().pending().length == 0) {
            flyway.migrate();
            return;
        }
        SchemaEditor.edit(configuration.getDataSource(), editor -> {
            // This also validates the history, before any other statement runs. With "?" the target may be a baseline.
            copy().target(firstRelease + "?").load().migrate();
            MigrationInfo[] pending = flyway.info().pending();
            if (pending.length > 0) {
                editor.execute("CREATE TABLE IF NOT EXISTS " + finished + " (step TEXT PRIMARY KEY)");
                for (MigrationInfo migration : pending) {
                    apply(editor, migration);
                }
                copy().skipExecutingMigrations(true).load().migrate();
                editor.execute("DROP TABLE " + finished);
            }
        });
    }

    private void apply(SchemaEditor editor, MigrationInfo migration) throws SQLException {
        LOG.infof("Applying the migration %s. Other replicas go on working.", migration.getScript());
        List<String> statements = MigrationScript.statements(configuration, migration);
        for (int number = 0; number < statements.size(); number++) {
            String step = "'" + migration.getVersion() + "/" + number + "'";
            if (!editor.finds("SELECT 1 FROM " + finished + " WHERE step = " + step)) {
                editor.execute(statements.get(number), "INSERT INTO " + finished + " VALUES (" + step + ")");
            }
        }
    }

    private FluentConfiguration copy() {
        return Flyway.configure(configuration.getClassLoader()).configuration(configuration);
    }
}
