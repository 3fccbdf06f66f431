package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.backup.Archive;
import dev.rensa.wallet.backup.LostPeriod;
import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** Backups of released wallets, whose tables lacked columns that were added since. */
class EarlierBackupTest {

    private static final Set<String> ADDED = Set.of("chain", "former_key", "operations", "asset_total");

    /** A backup from before assets ends before this table. */
    private static final String FIRST_ADDED_TABLE = "asset_validity";

    @TempDir
    Path directory;

    @Test
    void shouldTakeRowsWithoutColumnsThatWereAddedSince() throws IOException {
        WalletDatabase former = database("former");
        former.update("INSERT INTO wallet (id, label, created_at) VALUES ('till', 'till', 1)");
        former.update("INSERT INTO payout (id, network, wallet_id, idempotency_key, request_hash,"
                + " created_at, line_count, total) VALUES ('p', 'n', 'till', 'salaries', 'h', 1, 1, 1)");
        WalletDatabase present = database("present");
        JdbcArchive archive = new JdbcArchive(present, () -> null);

        archive.restore(
                reader -> new JdbcArchive(former, () -> null).read(new WithoutAdded(reader)),
                (secret, place) -> secret,
                new LostPeriod(0, 1));

        assertThat(present.first("SELECT chain FROM payout", row -> row.getInt(1)))
                .contains(0);
    }

    /** Release 0.7 ends with migration 90, and release 0.8 with migration 95. */
    @ParameterizedTest
    @ValueSource(strings = {"90", "95"})
    void shouldBackUpTheDatabaseOfAnEarlierReleaseWithoutMigratingIt(String version) throws IOException {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("earlier.db"));
        Flyway.configure().dataSource(source).target(version).load().migrate();
        WalletDatabase former = new WalletDatabase(source);
        former.update("INSERT INTO wallet (id, label, created_at) VALUES ('till', 'till', 1)");
        JdbcArchive earlier = new JdbcArchive(former, () -> null);

        Archive.Restored restored = new JdbcArchive(database("present"), () -> null)
                .restore(earlier::read, (secret, _) -> secret, new LostPeriod(0, 1));

        assertThat(restored.wallets()).isEqualTo(1);
        assertThat(earlier.version()).isEqualTo(version);
        assertThat(earlier.awaitsReview()).isFalse();
    }

    @Test
    void shouldTellWhichVersionsItTakes() throws IOException {
        JdbcArchive archive = new JdbcArchive(database("present"), () -> null);

        assertThat(archive.takes("44")).isTrue();
        assertThat(archive.takes(archive.version())).isTrue();
        assertThat(archive.takes("43")).isFalse();
        assertThat(archive.takes(Integer.toString(Integer.parseInt(archive.version()) + 1)))
                .isFalse();
        assertThat(archive.takes("")).isFalse();
    }

    private WalletDatabase database(String name) throws IOException {
        return TestDatabase.sqlite(Files.createDirectory(directory.resolve(name)))
                .open();
    }

    /** Leaves the added columns and tables out. */
    private static final class WithoutAdded implements Archive.Reader {

        private final Archive.Reader reader;
        private List<String> columns = List.of();
        private boolean hasEnded;

        private WithoutAdded(Archive.Reader reader) {
            this.reader = reader;
        }

        @Override
        public void table(String name, List<String> named) throws IOException {
            columns = named;
            hasEnded |= name.equals(FIRST_ADDED_TABLE);
            if (hasEnded) {
                return;
            }
            reader.table(
                    name,
                    named.stream().filter(column -> !ADDED.contains(column)).toList());
        }

        @Override
        public void row(List<@Nullable Object> values) throws IOException {
            List<@Nullable Object> kept = new ArrayList<>();
            for (int i = 0; i < values.size(); i++) {
                if (!ADDED.contains(columns.get(i))) {
                    kept.add(values.get(i));
                }
            }
            if (!hasEnded) {
                reader.row(kept);
            }
        }
    }
}
