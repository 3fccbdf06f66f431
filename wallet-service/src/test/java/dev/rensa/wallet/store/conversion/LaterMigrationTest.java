package dev.rensa.wallet.store.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.store.record.RowWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The conversion runs before the migrations after 90, so it must not need their tables and columns. */
class LaterMigrationTest {
    @TempDir
    Path directory;

    @Test
    void shouldConvertRelease06AndThenRunAFurtherMigration() throws IOException {
        DataSource source = OldWallet.sqlite(directory);
        Path scripts = Files.createDirectory(directory.resolve("later"));
        Files.writeString(scripts.resolve("V999__later.sql"), "ALTER TABLE sent ADD COLUMN later TEXT DEFAULT 'new';");

        WalletDatabase.migrate(
                Flyway.configure()
                        .dataSource(source)
                        .locations("db/migration", "filesystem:" + scripts)
                        .load(),
                "");

        WalletDatabase database = new WalletDatabase(source);
        assertThat(database.number("SELECT COUNT(*) FROM sent WHERE later = 'new'"))
                .isPositive();
        OldWallet.assertAnswers(database, "answers.gz");
    }

    @Test
    void shouldLeaveOutTheTablesAndColumnsOfLaterMigrations() {
        WalletDatabase database = TestDatabase.sqlite(directory).open();
        List<List<Object>> rows = List.of(List.of(List.of(7, "later"), 8, new byte[1]));

        database.write(sql -> {
            for (String table : List.of("event_log", "later_table")) {
                FrozenRowWriter.INSTANCE.insert(
                        sql,
                        RowWriter.Insert.into(table, "first_seq, later_column, last_seq, entries"),
                        rows,
                        row -> row);
            }
        });

        assertThat(database.query(
                        "SELECT first_seq, last_seq FROM event_log", row -> row.getInt(1) + " " + row.getInt(2)))
                .containsExactly("7 8");
    }
}
