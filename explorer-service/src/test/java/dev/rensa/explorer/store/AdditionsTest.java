package dev.rensa.explorer.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.MigrationRules;
import dev.rensa.service.database.MigrationScript;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

class AdditionsTest {

    @Test
    void shouldHaveNoStatementThatBlocksTheFormerRelease(@TempDir Path folder) throws SQLException {
        Flyway additions = additions(folder);

        MigrationInfo[] migrations = additions.info().pending();

        assertThat(migrations).isNotEmpty();
        for (MigrationInfo migration : migrations) {
            assertThat(MigrationRules.blocking(MigrationScript.statements(additions.getConfiguration(), migration)))
                    .as(migration.getScript())
                    .isEmpty();
        }
    }

    /** An explorer refuses a database that an edited migration has changed, so a change needs another migration. */
    @Test
    void shouldNeverChangeAReleasedMigration(@TempDir Path folder) {
        assertThat(additions(folder).info().pending())
                .extracting(MigrationInfo::getChecksum)
                .startsWith(1085349790, -741733084, 553236092);
    }

    private static Flyway additions(Path folder) {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("explorer.db"));
        return ExplorerDatabase.additions(Flyway.configure()
                .dataSource(source)
                .placeholders(Map.of("by_key", ""))
                .load());
    }
}
