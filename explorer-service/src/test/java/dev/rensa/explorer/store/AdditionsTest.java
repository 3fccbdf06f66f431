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
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("explorer.db"));
        Flyway additions = ExplorerDatabase.additions(Flyway.configure()
                .dataSource(source)
                .placeholders(Map.of("by_key", ""))
                .load());

        MigrationInfo[] migrations = additions.info().pending();

        assertThat(migrations).isNotEmpty();
        for (MigrationInfo migration : migrations) {
            assertThat(MigrationRules.blocking(MigrationScript.statements(additions.getConfiguration(), migration)))
                    .as(migration.getScript())
                    .isEmpty();
        }
    }
}
