package dev.rensa.wallet.store.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.TableColumns;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.store.record.EventLog;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data of release 0.6 gives the same answers after its conversion. */
@Tag("slow")
class ConversionTest {
    /** More than one commit converts. */
    private static final int MANY_TRANSFERS = 16_500;

    /** More than two steps convert. */
    private static final int MANY_RECEIVED = 600;

    private static final int FIRST_COPY = 1_000_000;
    private static final String OLD_REPLICA =
            "INSERT INTO replica (format, id, lease_millis, expires_at) VALUES (3, 'old', 1, 9000000000000)";

    @TempDir
    Path directory;

    DataSource source;
    WalletDatabase database;

    DataSource oldDatabase() throws IOException {
        return OldWallet.sqlite(directory);
    }

    TestDatabase emptyDatabase(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void open() throws IOException {
        source = oldDatabase();
        database = new WalletDatabase(source);
    }

    @Test
    void shouldKeepAllAnswersOfADatabase() {
        start(source);

        assertConverted();
    }

    @Test
    void shouldKeepAllAnswersOfABackup(@TempDir Path folder) throws IOException {
        WalletDatabase restored = emptyDatabase(folder).open();

        OldWallet.restore(OldWallet.open("backup.bin"), restored, folder);

        OldWallet.assertAnswers(restored, "answers-after-restore.gz");
    }

    @Test
    void shouldKeepAllAnswersInABackupOfTheConvertedDatabase(@TempDir Path folder) throws IOException {
        start(source);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        OldWallet.backups(database, directory).write(file, OldWallet.PASSPHRASE);
        WalletDatabase restored = emptyDatabase(folder).open();

        OldWallet.restore(new ByteArrayInputStream(file.toByteArray()), restored, folder);

        OldWallet.assertAnswers(restored, "answers-after-restore.gz");
    }

    @Test
    @Tag("long")
    void shouldGoOnAfterAKillAtEachCommit() {
        long transfers = count("transfer") + count("packed_transfer") + MANY_TRANSFERS;
        long received = count("received_payment") + count("packed_received") + MANY_RECEIVED;
        addPaymentsOfAnotherNetwork();
        FailingCommits commits = new FailingCommits(source);
        Set<Long> converted = new HashSet<>();

        while (commits.kills(ConversionTest::start)) {
            if (count("flyway_schema_history WHERE version = '89'") == 1) {
                converted.add(count("sent"));
            }
        }

        assertThat(converted).as("transfers at the kills: none, some and all").hasSize(3);
        assertThat(count("sent")).isEqualTo(transfers);
        assertThat(count("received")).isEqualTo(received);
        int events = database.snapshot(
                sql -> EventLog.between(sql, FIRST_COPY, Long.MAX_VALUE).size());
        assertThat(events).isEqualTo(MANY_TRANSFERS + MANY_RECEIVED);
        assertConverted();
    }

    @Test
    void shouldShutAnOldReplicaOut() {
        database.update(OLD_REPLICA);

        start(source);

        assertThat(count("replica")).isZero();
        assertThatThrownBy(() -> database.update(OLD_REPLICA)).hasStackTraceContaining("constraint");
        assertThatThrownBy(() ->
                        database.update("INSERT INTO replica (id, lease_millis, expires_at) VALUES ('0.2', 1, 1)"))
                .hasStackTraceContaining("constraint");
        assertThatThrownBy(() -> count("transfer")).isInstanceOf(DatabaseException.class);
    }

    @Test
    void shouldChangeNothingWithoutEnoughSpace() throws SQLException {
        TableColumns columns = new TableColumns(source);
        List<String> tables = List.of("flyway_schema_history", "replica", "transfer", "packed_segment");
        database.update(OLD_REPLICA);
        List<Long> rows = tables.stream().map(this::count).toList();

        assertThatThrownBy(() -> WalletDatabase.migrate(
                        Flyway.configure().dataSource(source).load(), "", 1_000))
                .hasMessageContaining("needs 1 MiB");

        new TableColumns(source).assertUsableBy(columns);
        assertThat(tables).map(this::count).isEqualTo(rows);
    }

    @Test
    void shouldConvertSegmentsWhoseKindIsDamaged() {
        database.update("UPDATE packed_segment SET kind = 'xx'");

        start(source);

        assertConverted();
    }

    @Test
    void shouldNameADamagedSegmentWhileTheOldTablesRemain() {
        long id = database.number("SELECT MAX(id) FROM packed_segment");
        byte[] whole = database.first("SELECT data FROM packed_segment WHERE id = ?", row -> row.getBytes(1), id)
                .orElseThrow();
        database.update("UPDATE packed_segment SET data = ? WHERE id = ?", Arrays.copyOf(whole, whole.length - 1), id);

        assertThatThrownBy(() -> start(source)).hasMessageContaining("segment " + id);

        database.update("UPDATE packed_segment SET data = ? WHERE id = ?", whole, id);
        start(source);
        assertConverted();
    }

    @ParameterizedTest
    @CsvSource({
        "transfer, id, raw = 'xx'",
        "transfer_event, transfer_id, state = 'xx'",
        "transfer_event, transfer_id, seq = NULL",
        "former_transaction, transfer_id, raw = 'xx'",
        "received_payment, id, operations = 'xx'",
        "received_payment, id, request_id = 'xx'",
        "received_event, payment_id, block = 'xx'",
        "received_event, payment_id, network = 'xx'",
        "transfer, id, wallet_id = 'xx'",
        "received_payment, id, wallet_id = 'xx'",
        "payout_line, transfer_id, payout_id = 'xx'"
    })
    void shouldNameADamagedPaymentWhileTheOldTablesRemain(String table, String key, String damage) throws SQLException {
        String id = database.first("SELECT MAX(" + key + ") FROM " + table, row -> row.getString(1))
                .orElseThrow();
        damage("UPDATE " + table + " SET " + damage + " WHERE " + key + " = ?", id);

        assertThatThrownBy(() -> start(source)).hasMessageContaining("payment " + id + " in the table " + table);

        assertThat(count(table)).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"transfer, id", "former_transaction, transfer_id", "payout_line, transfer_id"})
    void shouldFindADamagedIdWhileTheOldTablesRemain(String table, String key) throws SQLException {
        damage(
                "UPDATE %1$s SET %2$s = ? WHERE %2$s = (SELECT MAX(%2$s) FROM %1$s)".formatted(table, key),
                "f".repeat(32));

        assertThatThrownBy(() -> start(source)).hasMessageContaining("is damaged");

        assertThat(count(table)).isPositive();
    }

    /** A faulty disk obeys no foreign key. */
    private void damage(String update, String parameter) throws SQLException {
        try (Connection connection = source.getConnection()) {
            Sql sql = new Sql(connection);
            sql.execute(database.isShared() ? "SET session_replication_role = replica" : "PRAGMA foreign_keys = OFF");
            sql.update(update, parameter);
            sql.execute(database.isShared() ? "RESET session_replication_role" : "PRAGMA foreign_keys = ON");
        }
    }

    static void start(DataSource source) {
        WalletDatabase.migrate(Flyway.configure().dataSource(source).load(), "another database");
    }

    void assertConverted() {
        OldWallet.assertAnswers(database, "answers.gz");
        assertThat(OldTables.RENAMED).allMatch(table -> count("old_" + table) == 0);
        assertThat(new Conversion(source).isDue()).isFalse();
    }

    private long count(String rows) {
        return database.number("SELECT COUNT(*) FROM " + rows);
    }

    /** The recorded answers concern neither their network nor their event numbers. */
    private void addPaymentsOfAnotherNetwork() {
        String network = "'" + "ee".repeat(32) + "'";
        String transfer = "n || '" + "0".repeat(25) + "'";
        String payment = "n || '" + "0".repeat(57) + "'";
        copyRow(
                "transfer",
                MANY_TRANSFERS,
                Map.of("id", transfer, "network", network, "idempotency_key", transfer, "nonce", "n"));
        copyRow("transfer_event", MANY_TRANSFERS, Map.of("transfer_id", transfer, "seq", "n"));
        copyRow("received_payment", MANY_RECEIVED, Map.of("id", payment, "network", network));
        copyRow("received_event", MANY_RECEIVED, Map.of("payment_id", payment, "network", network, "seq", "2 * n"));
    }

    private void copyRow(String table, int copies, Map<String, String> changed) {
        database.write(sql -> {
            List<String> values = sql.columns(table).stream()
                    .map(column -> changed.getOrDefault(column, column))
                    .toList();
            sql.execute("""
                WITH RECURSIVE numbers (n) AS (SELECT %1$d + 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < %1$d + %2$d)
                INSERT INTO %3$s SELECT %4$s FROM numbers, (SELECT * FROM %3$s LIMIT 1) AS sample
                """.formatted(FIRST_COPY, copies, table, String.join(", ", values)));
        });
    }
}
