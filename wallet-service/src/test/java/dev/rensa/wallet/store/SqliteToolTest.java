package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators run VACUUM with their system's sqlite3, which evaluates the expressions of all indexes. */
class SqliteToolTest {

    @Test
    void shouldKeepUnhexOutOfTheSchema(@TempDir Path directory) {
        WalletDatabase database = TestDatabase.sqlite(directory).open();

        assertThat(database.query("SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL", row -> row.getString(1)))
                .as("sqlite3 has unhex() only since 3.41")
                .isNotEmpty()
                .noneMatch(sql -> sql.contains("unhex("));
    }
}
