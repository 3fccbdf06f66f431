package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.service.database.AppliedMigrations;
import dev.rensa.wallet.fixture.FakeNetwork;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.nio.file.Path;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** The shortcut of a start, with the migrations that Quarkus' build has listed. */
@QuarkusTest
@QuarkusTestResource(FakeNetwork.class)
class CurrentSchemaTest {

    @Inject
    Flyway built;

    @TempDir
    Path folder;

    private Flyway flyway;
    private WalletDatabase database;

    @BeforeEach
    void migrate() {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("wallet.db"));
        flyway = Flyway.configure()
                .configuration(built.getConfiguration())
                .dataSource(source)
                .load();
        WalletDatabase.migrate(flyway, "another folder");
        database = new WalletDatabase(source);
    }

    @Test
    void shouldRecogniseACurrentDatabase() {
        assertThat(AppliedMigrations.areCurrent(flyway)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE flyway_schema_history SET checksum = 7 WHERE version = '10'",
                "UPDATE flyway_schema_history SET checksum = 7 WHERE type = 'JDBC'",
                "UPDATE flyway_schema_history SET success = FALSE WHERE version = '87'",
                "DELETE FROM flyway_schema_history WHERE version = '10'",
                "INSERT INTO flyway_schema_history VALUES (999, '999', 'later', 'SQL', 'V999__later.sql', 1, 'x', '2030-01-01 00:00:00.000', 0, TRUE)"
            })
    void shouldStillRefuseAnotherHistory(String change) {
        database.writeAndGet(sql -> sql.update(change));

        assertThatThrownBy(() -> WalletDatabase.migrate(flyway, "another folder"))
                .hasMessageContaining("another version of the wallet");
    }
}
