package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.MigrationRules;
import dev.rensa.fixture.TableColumns;
import dev.rensa.service.database.MigrationScript;
import dev.rensa.wallet.store.JdbcWebhookStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.store.conversion.Conversion;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.webhook.WebhookStore;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteDataSource;

class SchemaTest {

    @TempDir
    Path directory;

    /** Who edits one makes every wallet that has a database end at its start: a change of tables is another migration. */
    @Test
    void shouldNeverChangeAMigrationNorNumberTwoAlike() {
        Map<String, Integer> checksums = new LinkedHashMap<>();
        // It throws where two have one number.
        for (MigrationInfo migration : flyway().load().info().all()) {
            checksums.put(migration.getScript(), migration.getChecksum());
        }

        assertThat(checksums)
                .contains(
                        Map.entry("V1__wallets_and_transfers.sql", 1196735339),
                        Map.entry("V10__access.sql", 170233260),
                        Map.entry("V11__keys.sql", -209051794),
                        Map.entry("V12__policies.sql", 804812269),
                        Map.entry("V20__lanes.sql", -222440135),
                        Map.entry("V21__former_transactions.sql", 69043568),
                        Map.entry("V22__payouts.sql", 625888881),
                        Map.entry("V30__event_sequence.sql", 1114173170),
                        Map.entry("V31__webhooks.sql", -1271725264),
                        Map.entry("V40__received_payments.sql", 1579416778),
                        Map.entry("V41__restored.sql", -1122694184),
                        Map.entry("V42__webhook_turns.sql", -1843562202),
                        Map.entry("V43__received_search.sql", -269473854),
                        Map.entry("V44__webhook_types.sql", -1303415878),
                        Map.entry("V45__former_chain.sql", -2101570768),
                        Map.entry("V46__requested_transfers.sql", 865126442),
                        Map.entry("V47__reconciliation.sql", -922059857),
                        Map.entry("V50__assets.sql", 2089960105),
                        Map.entry("V55__references_and_books.sql", 2011454088),
                        Map.entry("V57__filters.sql", 1246234956),
                        Map.entry("V60__key_wallets.sql", 2127537797),
                        Map.entry("V61__asset_policies.sql", -1186531309),
                        Map.entry("V69__expiry.sql", 1018316704),
                        Map.entry("V71__received_request.sql", 509237263),
                        Map.entry("db.migration.V89__compact_payments", 1),
                        Map.entry("db.migration.V90__payment_indexes", 1),
                        Map.entry("db.migration.V91__searches", 1),
                        Map.entry("V92__unchanging_events.sql", 1669729676),
                        Map.entry("V93__refund_positions.sql", 1368941176),
                        Map.entry("V94__who_cancelled_a_sale.sql", -858866902),
                        Map.entry("V95__erased_wallets.sql", 1742521509));
    }

    /** Only migration 89 takes tables away, after it has shut older releases out. */
    @ParameterizedTest
    @CsvSource({"44, 88", "46, 88", "70, 88", "76, 88", "86, 88", "87, 88", "89, latest", "90, latest", "95, latest"})
    void shouldTakeNothingFromTheReleasedVersion(String lastReleasedMigration, String target) throws SQLException {
        flyway().target(lastReleasedMigration).load().migrate();
        TableColumns released = new TableColumns(source());

        flyway().target(target).load().migrate();

        new TableColumns(source()).assertUsableBy(released);
    }

    /**
     * Two exceptions change few rows: those of former chains, and those of running replicas. The third one stops the
     * former release on purpose.
     */
    @Test
    void shouldHaveNoStatementThatBlocksTheFormerRelease() throws SQLException {
        flyway().target("44").load().migrate();
        Flyway flyway = flyway().load();
        List<String> blocking = new ArrayList<>();

        for (MigrationInfo migration : flyway.info().pending()) {
            if (migration.getVersion().isNewerThan(Conversion.NEW_TABLES)) {
                // Migration 90 reads the new tables to list its statements.
                flyway().target(Conversion.NEW_TABLES).load().migrate();
            }
            if (!MigrationRules.blocking(MigrationScript.statements(flyway.getConfiguration(), migration))
                    .isEmpty()) {
                blocking.add(migration.getDescription());
            }
        }

        assertThat(blocking)
                .as("migrations with statements that MigrationRules does not permit")
                .containsExactly("former chain", "packed history", "compact payments");
    }

    @Test
    void shouldKeepWhatWebhooksReceived() throws SQLException {
        flyway().target("43").load().migrate();
        try (Connection connection = source().getConnection();
                Statement insert = connection.createStatement()) {
            for (String[] row : new String[][] {{"all", ""}, {"some", "mined,final"}}) {
                insert.executeUpdate("INSERT INTO webhook (id, label, url, sealed_secret, states, position, created_at,"
                        + " created_by) VALUES ('" + row[0] + "', 'till', 'https://shop.example', 'sealed', '" + row[1]
                        + "', 0, 1, 'admin')");
            }
        }

        flyway().load().migrate();

        WebhookStore store = new JdbcWebhookStore(new WalletDatabase(source()));
        assertThat(store.find("all").orElseThrow().types()).isEqualTo(NoticeType.named("transfer"));
        assertThat(store.find("some").orElseThrow().types())
                .containsExactlyInAnyOrder(NoticeType.TRANSFER_MINED, NoticeType.TRANSFER_FINAL);
    }

    @Test
    void shouldTellWhatWasPaidBeforeTheNetworkWasReset() throws SQLException {
        flyway().target("44").load().migrate();
        try (Connection connection = source().getConnection();
                Statement insert = connection.createStatement()) {
            insert.executeUpdate("INSERT INTO wallet (id, label, created_at) VALUES ('till', 'till', 1)");
            for (String[] row : new String[][] {
                {"1", "final", "NULL", "10"}, {"2", "failed", "'network-reset'", "20"}, {"3", "final", "NULL", "30"}
            }) {
                insert.executeUpdate(
                        "INSERT INTO transfer (id, network, wallet_id, account_index, sender, kind, recipient, amount,"
                                + " fee, valid_until, memo, idempotency_key, request_hash, created_at, state, version,"
                                + " updated_at, reason_code) VALUES ('" + row[0]
                                + "', 'n', 'till', 0, 's', 'payment', 'r', 1, 0, 0,"
                                + " '', 'key " + row[0] + "', 'h', 1, '" + row[1] + "', 1, " + row[3] + ", " + row[2]
                                + ")");
                insert.executeUpdate("INSERT INTO payout (id, network, wallet_id, idempotency_key, request_hash,"
                        + " created_at, line_count, total) VALUES ('p" + row[0] + "', 'n', 'till', 'key " + row[0]
                        + "', 'h', 1, 1, 1)");
                insert.executeUpdate("INSERT INTO payout_line (payout_id, line, transfer_id) VALUES ('p" + row[0]
                        + "', 0, '" + row[0] + "')");
            }
        }

        flyway().target("45").load().migrate();

        assertThat(chainsAndKeys("transfer")).containsExactly("-1 key 1", "-1 null", "0 null");
        assertThat(chainsAndKeys("payout")).containsExactly("-1 key 1", "-1 null", "0 null");
    }

    @Test
    void shouldLeaveWalletsOfAFormerFormAsTheyAre() throws SQLException {
        flyway().target("10").load().migrate();
        try (Connection connection = source().getConnection();
                Statement insert = connection.createStatement()) {
            insert.executeUpdate("INSERT INTO wallet (id, label, sealed_entropy, created_at)"
                    + " VALUES ('till', 'till', 'sealed under the former key', 1)");
        }

        assertThatThrownBy(() -> WalletDatabase.migrate(flyway().load(), "rensa.wallet.data-dir to a fresh directory"))
                .hasMessageContaining("no data was lost")
                .hasMessageContaining("rensa.wallet.data-dir")
                .hasStackTraceContaining("wallets_of_a_former_form_stay_untouched");

        try (Connection connection = source().getConnection();
                Statement query = connection.createStatement();
                ResultSet row = query.executeQuery("SELECT sealed_entropy FROM wallet")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isEqualTo("sealed under the former key");
        }
    }

    private List<String> chainsAndKeys(String table) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = source().getConnection();
                Statement query = connection.createStatement();
                ResultSet row = query.executeQuery("SELECT chain, former_key FROM " + table + " ORDER BY id")) {
            while (row.next()) {
                rows.add(row.getInt(1) + " " + row.getString(2));
            }
        }
        return rows;
    }

    private FluentConfiguration flyway() {
        return Flyway.configure().dataSource(source());
    }

    DataSource source() {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("wallet.db") + "?foreign_keys=true");
        return source;
    }
}
