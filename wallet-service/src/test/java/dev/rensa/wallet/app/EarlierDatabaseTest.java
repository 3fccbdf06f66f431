package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteDataSource;

/** Release 0.6 ends with migration 88, and release 0.7 with migration 90. */
class EarlierDatabaseTest {

    @ParameterizedTest
    @CsvSource({"88, true", "90, false"})
    void shouldRefuseTheBackupOnlyBeforeTheConversion(String version, boolean isRefused, @TempDir Path directory) {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("wallet.db"));
        Flyway.configure().dataSource(source).target(version).load().migrate();

        assertThat(EarlierDatabase.isUnconverted(source)).isEqualTo(isRefused);
    }
}
