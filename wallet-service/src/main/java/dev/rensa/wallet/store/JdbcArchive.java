package dev.rensa.wallet.store;

import dev.rensa.service.database.DeferredIndexes;
import dev.rensa.service.database.RejectedRowException;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.backup.Archive;
import dev.rensa.wallet.backup.BackupException;
import dev.rensa.wallet.backup.LostPeriod;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.store.conversion.OldTables;
import dev.rensa.wallet.store.search.NameIndex;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.recovery.Loss;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Exports all tables from one snapshot and imports them in one transaction, for both databases. */
public final class JdbcArchive implements Archive {

    /** Ordered so that referenced rows come first. */
    static final List<String> TABLES = List.of(
            "wallet",
            "wallet_secret",
            "account",
            "received_search",
            "contact",
            "policy",
            "policy_recipient",
            "policy_spend",
            "approval",
            "api_key",
            "audit_entry",
            "event_counter",
            "payout",
            "network",
            "followed_block",
            "webhook",
            "webhook_delivery",
            "unknown_transaction",
            "divergence",
            "asset_validity",
            "refunded_sale",
            "mined_refund",
            "card",
            "sale",
            "sale_refund",
            "till_day",
            "recovery",
            "sale_part",
            "card_due",
            "till_hour",
            "found_earning",
            "erased_wallet",
            "restore_review",
            "wallet_number",
            "sale_undo_key",
            "closed_request");

    private static final String LAST_OF_0_7 = "found_earning";

    /** They follow the other tables. A backup of a release up to 0.6 has the {@link OldTables} instead, anywhere. */
    static final List<String> PAYMENTS = List.of(
            "network_number",
            "sent",
            "sent_term",
            "payout_transfer",
            "replaced_transaction",
            "received",
            "received_term",
            "event_log");

    /** They precede the payments. Blocks cannot replace them, because nodes prune and listeners know their events. */
    static final List<String> BOOKS =
            List.of("book_progress", "book_block", "book", "book_entry", "book_asset", "gone_entry");

    /** They precede the payments too. Nodes keep no proposal for long, and the names of signers are nowhere else. */
    static final List<String> JOINT = List.of("joint_account", "joint_proposal", "joint_request", "joint_event");

    /** A backup ends with one of these tables, depending on its release. */
    private static final Set<String> ENDS = Set.of(
            "webhook_delivery",
            "divergence",
            "asset_validity",
            "recovery",
            "till_hour",
            "found_earning",
            PAYMENTS.getLast());

    /** The first version of the tables whose backups fit: later ones only added tables and optional columns. */
    private static final int OLDEST_VERSION = 44;

    /** Tables that are local to one database, and those that follow from other tables or from the secrets. */
    static final Set<String> LEFT_OUT = Set.of(
            "vault",
            "account_key",
            "wallet_word",
            "replica",
            "lane",
            "refusal",
            "forwarded_change",
            "flyway_schema_history",
            "earning_mode",
            "nonce_search",
            "replica_format");

    /** Tables that are merged, so that existing administrators and audit entries are kept. */
    private static final Set<String> JOINED = Set.of("api_key", "audit_entry");

    private static final Map<String, String> PLACES = Map.of("wallet_secret", "wallet/", "webhook", "webhook/");

    private final WalletDatabase database;
    private final Supplier<@Nullable ReplicaId> self;

    /**
     * Creates an archive.
     *
     * @param self the name under which this process holds its accounts, if it does
     */
    public JdbcArchive(WalletDatabase database, Supplier<@Nullable ReplicaId> self) {
        this.database = database;
        this.self = self;
    }

    @Override
    public String version() {
        return database.first(
                        "SELECT version FROM flyway_schema_history WHERE success ORDER BY installed_rank DESC LIMIT 1",
                        row -> row.getString(1))
                .orElseThrow();
    }

    @Override
    public boolean takes(String version) {
        try {
            int number = Integer.parseInt(version);
            return number >= OLDEST_VERSION && number <= Integer.parseInt(version());
        } catch (NumberFormatException e) {
            return false;
        }
    }

    @Override
    public void read(Reader reader) throws IOException {
        try {
            database.snapshot(sql -> {
                for (String table : presentTables(sql)) {
                    read(sql, table, reader);
                }
                for (String table : PAYMENTS) {
                    read(sql, table, reader);
                }
                return true;
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The backup command also reads the database of an earlier release, which lacks the last tables. */
    private List<String> presentTables(Sql sql) throws SQLException {
        List<String> present = sql.query(
                database.isShared()
                        ? "SELECT tablename FROM pg_tables WHERE schemaname = ANY (current_schemas(false))"
                        : "SELECT name FROM sqlite_schema WHERE type = 'table'",
                row -> row.getString(1));
        List<String> ofEveryRelease = TABLES.subList(0, TABLES.indexOf(LAST_OF_0_7) + 1);
        return Stream.of(TABLES, BOOKS, JOINT)
                .flatMap(List::stream)
                .filter(table -> present.contains(table) || ofEveryRelease.contains(table))
                .toList();
    }

    @Override
    public boolean awaitsReview() {
        return database.snapshot(sql -> presentTables(sql).contains("restore_review")
                && sql.number("SELECT 1 FROM restore_review WHERE confirmed_at IS NULL") == 1);
    }

    @Override
    public Optional<LostPeriod> lastRestore() {
        return database.first(
                "SELECT backup_at, epoch FROM event_counter WHERE backup_at IS NOT NULL",
                row -> new LostPeriod(row.getLong(1), row.getLong(2)));
    }

    @Override
    public Restored restore(Source source, Secrets secrets, LostPeriod lost) throws IOException {
        try {
            return database.inTransaction(() -> database.writeAndGet(sql -> {
                try {
                    lockTables(sql);
                    requireEmpty(sql);
                    clear(sql);
                    DeferredIndexes indexes = DeferredIndexes.drop(sql, database.dialect());
                    Writer writer = new Writer(database, sql, secrets);
                    source.giveTo(writer);
                    writer.end();
                    OldTables.convertAll(sql, database.dialect());
                    NameIndex.reset(sql);
                    indexes.build();

                    RestoredRows.mark(sql, database.dialect(), lost.untilMillis());
                    sql.update("UPDATE event_counter SET backup_at = ?", lost.fromMillis());
                    JdbcLossStore.open(sql, Loss.Cause.RESTORE, lost.fromMillis(), lost.untilMillis());
                    database.listener().backupRestored(sql);
                    return count(sql, lost);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (RejectedRowException e) {
            throw new BackupException(
                    WalletProblem.BACKUP_DAMAGED, "the rows of the backup are inconsistent: nothing was restored");
        } finally {
            // The log holds the whole database a second time.
            database.afterTransaction(database::truncateLog);
        }
    }

    /**
     * Blocks other writers until the restore ends. Otherwise writes between the emptiness check and the deletion would
     * be lost silently. SQLite has only one writer.
     */
    private void lockTables(Sql sql) throws SQLException {

        if (database.isShared()) {
            sql.execute("LOCK TABLE wallet, sent, approval, contact, webhook, replica IN EXCLUSIVE MODE");
        }
    }

    private void requireEmpty(Sql sql) throws SQLException, BackupException {
        require(sql, "SELECT COUNT(*) FROM wallet WHERE id <> 'faucet'", "wallets");
        require(sql, "SELECT 1 FROM sent LIMIT 1", "transfers");
        require(sql, "SELECT COUNT(*) FROM approval", "approvals");
        require(sql, "SELECT COUNT(*) FROM contact", "entries in its address book");
        require(sql, "SELECT COUNT(*) FROM webhook", "webhooks");
        ReplicaId own = self.get();
        if (database.isShared()) {
            require(
                    sql,
                    "SELECT COUNT(*) FROM replica WHERE expires_at >= "
                            + database.dialect().nowMillis() + " AND id <> '" + (own == null ? "" : own.value()) + "'",
                    "other replicas (stop them and wait for rensa.wallet.lease)");
        }
    }

    private static void require(Sql sql, String count, String what) throws SQLException, BackupException {
        if (sql.number(count) > 0) {
            throw new BackupException(
                    WalletProblem.WALLET_NOT_EMPTY,
                    "this wallet has " + what
                            + " already: restore the backup into a wallet with a new database, as docs/operate/restore.md describes");
        }
    }

    private static void clear(Sql sql) throws SQLException {
        // If the backup has no books, they start again at block 0.
        for (String table : BOOKS) {
            sql.update("DELETE FROM " + table);
        }
        for (String table : JOINT) {
            sql.update("DELETE FROM " + table);
        }
        sql.update("DELETE FROM nonce_search");
        for (String table : PAYMENTS.reversed()) {
            sql.update("DELETE FROM " + table);
        }
        for (String table : TABLES.reversed()) {
            if (!JOINED.contains(table)) {
                sql.update("DELETE FROM " + table);
            }
        }
    }

    private static Restored count(Sql sql, LostPeriod lost) throws SQLException {
        return new Restored(
                (int) sql.number("SELECT COUNT(*) FROM wallet"),
                (int) sql.number("SELECT COUNT(*) FROM sent"),
                (int) sql.number("SELECT COUNT(*) FROM sent WHERE state = 'requested'"),
                (int) sql.number("SELECT COUNT(*) FROM sent WHERE state IN ('signed', 'submitted', 'mined')"),
                lost);
    }

    private static void read(Sql sql, String table, Reader reader) throws SQLException {
        List<String> columns = sql.columns(table);
        unchecked(() -> reader.table(table, columns));
        sql.forEach("SELECT " + String.join(", ", columns) + " FROM " + table, row -> {
            List<@Nullable Object> values = new ArrayList<>(columns.size());
            for (int i = 1; i <= columns.size(); i++) {
                values.add(row.getObject(i));
            }
            unchecked(() -> reader.row(values));
        });
    }

    private interface Output {
        void write() throws IOException;
    }

    private static void unchecked(Output output) {
        try {
            output.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes rows as they come, a batch at a time. */
    private static final class Writer implements Reader {

        private static final int BATCH = 500;

        private final WalletDatabase database;
        private final Sql sql;
        private final Secrets secrets;
        private final List<List<@Nullable Object>> waiting = new ArrayList<>();
        private String table = "";
        private List<String> columns = List.of();
        private int tables;

        private Writer(WalletDatabase database, Sql sql, Secrets secrets) {
            this.database = database;
            this.sql = sql;
            this.secrets = secrets;
        }

        @Override
        public void table(String name, List<String> named) throws IOException {
            flush();
            boolean isNext = tables < TABLES.size() && name.equals(TABLES.get(tables));
            boolean isOld = OldTables.RENAMED.contains(name);
            table = isOld ? "old_" + name : name;
            boolean fits = (isNext || isOld || PAYMENTS.contains(name) || BOOKS.contains(name) || JOINT.contains(name))
                    && known(table).containsAll(named);
            if (!fits && !OldTables.DROPPED.contains(name)) {
                throw unfitting();
            }
            columns = List.copyOf(named);
            tables += isNext ? 1 : 0;
        }

        @Override
        public void row(List<@Nullable Object> values) throws IOException {
            if (values.size() != columns.size()) {
                throw unfitting();
            }
            if (!OldTables.DROPPED.contains(table)) {
                waiting.add(resealed(values));
            }
            if (waiting.size() == BATCH) {
                flush();
            }
        }

        private void end() throws IOException {
            flush();
            if (!ENDS.contains(table)) {
                throw unfitting();
            }
        }

        private static BackupException unfitting() {
            return new BackupException(
                    WalletProblem.BACKUP_DAMAGED,
                    "the backup's tables do not match this wallet's: nothing was restored");
        }

        private List<@Nullable Object> resealed(List<@Nullable Object> values) {
            String place = PLACES.get(table);
            if (place == null) {
                return values;
            }
            int secret = columns.indexOf(table.equals("webhook") ? "sealed_secret" : "sealed");
            int id = columns.indexOf(table.equals("webhook") ? "id" : "wallet_id");
            List<@Nullable Object> all = new ArrayList<>(values);
            all.set(secret, secrets.reseal(String.valueOf(values.get(secret)), place + values.get(id)));
            return all;
        }

        private Set<String> known(String name) throws IOException {
            try {
                return new HashSet<>(sql.columns(name));
            } catch (SQLException e) {
                throw new IOException("the tables of this wallet cannot be read", e);
            }
        }

        private void flush() throws IOException {
            if (waiting.isEmpty()) {
                return;
            }
            String insert = Sql.insert(table, String.join(", ", columns))
                    + (JOINED.contains(table) ? " ON CONFLICT DO NOTHING" : "");
            try {
                sql.batch(insert, waiting, values -> values);
            } catch (SQLException e) {
                throw database.writeFailed(e);
            }
            waiting.clear();
        }
    }
}
