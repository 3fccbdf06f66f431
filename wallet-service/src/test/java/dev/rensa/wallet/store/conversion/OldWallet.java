package dev.rensa.wallet.store.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.TestPostgres;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.store.JdbcArchive;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/**
 * A wallet as release 0.6 has written it, with that release's {@link HistoryAnswers}. The files never change.
 *
 * <p>It has coins and assets, packed and not packed: payouts, replaced transactions, a key that was used again after a
 * reset of the network, orphaned payments, restored and lost transfers, and events with the ids of release 0.2.
 */
final class OldWallet {
    static final String PASSPHRASE = "correct horse battery staple";
    static final Clock RESTORED_AT = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC);

    private OldWallet() {}

    static DataSource sqlite(Path folder) throws IOException {
        try (InputStream file = new GZIPInputStream(open("database.gz"))) {
            Files.copy(file, folder.resolve("wallet.db"));
        }
        return TestDatabase.sqlite(folder).source();
    }

    /** Release 0.6 wrote the same values into both databases, so this copies the rows. */
    static DataSource postgresql(Path folder) throws IOException {
        DataSource source = TestPostgres.shared().emptyDatabase();
        Flyway.configure().dataSource(source).target("88").load().migrate();
        WalletDatabase file = new WalletDatabase(sqlite(folder));
        new WalletDatabase(source).write(sql -> {
            // Without checks of foreign keys, the tables need no order.
            sql.execute("SET LOCAL session_replication_role = replica");
            for (String table :
                    sql.query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'", row -> row.getString(1))) {
                List<String> columns = new ArrayList<>(sql.columns(table));
                columns.remove("installed_on");
                String names = String.join(", ", columns);
                List<List<Object>> rows = file.query("SELECT " + names + " FROM " + table, row -> values(row, columns));
                sql.update("DELETE FROM " + table);
                sql.batch(
                        Sql.insert(table, names).replace("?)", columns.getLast().equals("success") ? "? = 1)" : "?)"),
                        rows,
                        row -> row);
            }
        });
        return source;
    }

    private static List<Object> values(ResultSet row, List<String> columns) throws SQLException {
        List<Object> values = new ArrayList<>();
        for (String column : columns) {
            values.add(row.getObject(column));
        }
        return values;
    }

    static Backups backups(WalletDatabase database, Path folder) throws IOException {
        SecureRandom random = new SecureRandom();
        MasterSecret secret =
                MasterSecret.ofFile(Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(2)));
        return new Backups(
                new JdbcArchive(database, () -> null),
                Vault.open(new JdbcVaultStore(database), Optional.of(secret), random, Clock.systemUTC()),
                random,
                RESTORED_AT);
    }

    static void restore(InputStream file, WalletDatabase database, Path folder) throws IOException {
        try (file;
                Backups.Opened backup = backups(database, folder).open(file, PASSPHRASE)) {
            backup.restore(() -> {});
        }
    }

    static void assertAnswers(WalletDatabase database, String recording) {
        Map<String, String> answers = HistoryAnswers.of(database);
        try (InputStream file = new GZIPInputStream(open(recording))) {
            List<String> lines = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            assertThat(lines).isNotEmpty();
            assertThat(lines.stream()
                            .map(line -> line.split("\t", 2))
                            .filter(pair -> !pair[1].equals(answers.get(pair[0])))
                            .map(pair -> pair[0] + " was " + pair[1] + " and is " + answers.get(pair[0]))
                            .limit(20))
                    .isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static InputStream open(String name) {
        return OldWallet.class.getResourceAsStream("/old-wallet/" + name);
    }
}
