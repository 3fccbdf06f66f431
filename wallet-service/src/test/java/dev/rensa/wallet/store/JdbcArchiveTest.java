package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.backup.LostPeriod;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.conversion.OldTables;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdbcArchiveTest {

    @TempDir
    Path directory;

    @Test
    void shouldLeaveOutNoTableThatIsNotMeantTo() {
        WalletDatabase database = TestDatabase.sqlite(directory).open();

        List<String> tables = database.query(
                "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'",
                row -> row.getString(1));

        List<String> known = new ArrayList<>(JdbcArchive.TABLES);
        known.addAll(JdbcArchive.PAYMENTS);
        known.addAll(JdbcArchive.BOOKS);
        known.addAll(JdbcArchive.JOINT);
        OldTables.RENAMED.forEach(table -> known.add("old_" + table));
        known.addAll(JdbcArchive.LEFT_OUT);
        assertThat(known)
                .as("a table that is new stands in JdbcArchive.TABLES, or in LEFT_OUT if a backup does not carry it")
                .containsExactlyInAnyOrderElementsOf(tables);
    }

    @Test
    void shouldLeaveNoLogAfterARestore(@TempDir Path other) throws Exception {
        JdbcArchive backup = new JdbcArchive(TestDatabase.sqlite(other).open(), () -> null);
        WalletDatabase database = TestDatabase.sqlite(directory).open();
        String file =
                database.first("PRAGMA database_list", row -> row.getString(3)).orElseThrow();
        // SQLite deletes the log with the last connection.
        try (Connection idle = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            new Sql(idle).execute("SELECT 1 FROM wallet");

            new JdbcArchive(database, () -> null).restore(backup::read, (secret, _) -> secret, new LostPeriod(0, 1));

            assertThat(Path.of(file + "-wal")).isEmptyFile();
        }
    }
}
