package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.TestPostgres;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("postgres")
class PatientMigrationTest {

    @TempDir
    Path migrations;

    @Test
    void shouldOutlastTheLimitsOfThePool() throws SQLException, IOException {
        Files.writeString(migrations.resolve("V1__large_table.sql"), "SELECT pg_sleep(2.5);");
        try (AgroalDataSource pool = impatient(TestPostgres.shared().freshUrl())) {
            Flyway flyway = Flyway.configure()
                    .dataSource(pool)
                    .locations("filesystem:" + migrations)
                    .load();
            assertThatThrownBy(flyway::migrate).hasStackTraceContaining("I/O error");

            PatientMigration.run(flyway, pool, Flyway::migrate);

            assertThat(flyway.info().applied()).hasSize(1);
        }
    }

    /** As the services have it, with a shorter limit. */
    private static AgroalDataSource impatient(String url) throws SQLException {
        return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(pool -> pool.maxSize(4)
                        .connectionFactoryConfiguration(
                                connections -> connections.jdbcUrl(url).jdbcProperty("socketTimeout", "1"))));
    }
}
