package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.service.database.StatementMigration;
import dev.rensa.wallet.store.conversion.OldTables;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the tables that the package {@code store.record} explains, and takes the old ones away from older releases. The
 * package {@code store.conversion} then moves the payments.
 */
public class V89__compact_payments extends StatementMigration {

    /** SQLite has these functions. PostgreSQL inlines them, so that they can be compared with an index. */
    private static final List<String> FUNCTIONS = List.of(
            "CREATE OR REPLACE FUNCTION unhex(text) RETURNS bytea LANGUAGE sql IMMUTABLE PARALLEL SAFE"
                    + " AS 'SELECT decode($1, ''hex'')'",
            "CREATE OR REPLACE FUNCTION hex(bytea) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE"
                    + " AS 'SELECT encode($1, ''hex'')'");

    /** Wide numbers come first, because PostgreSQL aligns them. */
    private static final String SENT = """
        CREATE TABLE sent (
            amount BIGINT NOT NULL, fee BIGINT NOT NULL, expires_at BIGINT NOT NULL, updated_at BIGINT NOT NULL,
            nonce BIGINT, height BIGINT, restored_seq BIGINT,
            network INTEGER NOT NULL, account_index INTEGER NOT NULL, version INTEGER NOT NULL, chain INTEGER NOT NULL,
            resets_before INTEGER, flags SMALLINT NOT NULL, left_out SMALLINT NOT NULL,
            id BYTEA NOT NULL PRIMARY KEY, wallet_id VARCHAR(36) NOT NULL REFERENCES wallet (id), sender BYTEA NOT NULL,
            kind VARCHAR(16) NOT NULL, state VARCHAR(16) NOT NULL, idempotency_key VARCHAR(255), former_key VARCHAR(255),
            counterparty BYTEA, asset BYTEA, memo TEXT NOT NULL,
            block BYTEA, transaction_id BYTEA, reason_code VARCHAR(64), reason TEXT,
            history BYTEA NOT NULL, record BYTEA NOT NULL
        )""";

    private static final String RECEIVED = """
        CREATE TABLE received (
            amount BIGINT NOT NULL, height BIGINT NOT NULL, block_at BIGINT NOT NULL, position INTEGER NOT NULL,
            network INTEGER NOT NULL, account_index INTEGER NOT NULL, version INTEGER NOT NULL, chain INTEGER NOT NULL,
            orphanings INTEGER NOT NULL, id BYTEA NOT NULL, wallet_id VARCHAR(36) NOT NULL REFERENCES wallet (id),
            recipient BYTEA NOT NULL, state VARCHAR(16) NOT NULL, counterparty BYTEA, asset BYTEA, memo TEXT NOT NULL,
            block BYTEA NOT NULL, request_id BYTEA, operations BYTEA,
            PRIMARY KEY (id, network)
        )""";

    private static final List<String> TABLES = List.of(
            SENT,
            RECEIVED,
            "CREATE TABLE network_number (number INTEGER PRIMARY KEY, hash BYTEA NOT NULL UNIQUE)",
            "CREATE TABLE event_log (first_seq BIGINT PRIMARY KEY, last_seq BIGINT NOT NULL, entries BYTEA NOT NULL)",
            "CREATE TABLE payout_transfer (payout_id CHAR(32) NOT NULL REFERENCES payout (id), line INTEGER NOT NULL,"
                    + " transfer_id BYTEA NOT NULL UNIQUE REFERENCES sent (id), line_count INTEGER NOT NULL,"
                    + " PRIMARY KEY (payout_id, line))",
            "CREATE TABLE replaced_transaction (transaction_id BYTEA NOT NULL PRIMARY KEY,"
                    + " transfer_id BYTEA NOT NULL REFERENCES sent (id), raw BYTEA NOT NULL)");

    /** A replica writes only while it has its row, and registers only with a listed format. */
    private static final List<String> SHUT_OUT = List.of(
            "DELETE FROM replica", "DELETE FROM replica_format", "INSERT INTO replica_format (format) VALUES (4)");

    /** Dropping them frees space for the new rows. */
    private static final List<String> OLD_INDEXES = List.of(
            "transfer_by_idempotency_key",
            "transfer_by_nonce",
            "transfer_open",
            "transfer_by_wallet",
            "transfer_ended",
            "transfer_final",
            "transfer_of_former_chain",
            "transfer_requested",
            "transfer_final_by_nonce",
            "transfer_by_memo",
            "transfer_by_recipient",
            "transfer_by_any_key",
            "transfer_by_former_key",
            "transfer_unpaid",
            "transfer_event_by_seq",
            "former_transaction_by_transfer",
            "received_event_orphaned",
            "received_event_by_payment",
            "received_by_height",
            "received_unsettled",
            "received_by_wallet",
            "received_by_account",
            "received_in_order",
            "received_by_time",
            "received_by_memo",
            "received_by_sender",
            "received_orphaned");

    /** They are unique, because a restore drops all other indexes until its end. */
    private static final List<String> CONVERSION_INDEXES = List.of(
            "CREATE UNIQUE INDEX old_received_in_order ON old_received_payment (chain, height, position, id, network)",
            "CREATE UNIQUE INDEX old_event_by_payment ON old_received_event (payment_id, seq)",
            "CREATE UNIQUE INDEX old_former_by_transfer ON old_former_transaction (transfer_id, transaction_id)");

    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    protected List<String> statements(Sql sql, Dialect dialect) {
        boolean isSqlite = dialect == Dialect.SQLITE;
        List<String> statements = new ArrayList<>(isSqlite ? List.of() : FUNCTIONS);
        statements.addAll(TABLES);
        for (String table : List.of("sent_term", "received_term")) {
            statements.add("CREATE TABLE " + table
                    + " (term BYTEA NOT NULL, payment BYTEA NOT NULL, PRIMARY KEY (term, payment))"
                    + (isSqlite ? " WITHOUT ROWID" : ""));
        }
        // PostgreSQL commits each entry of the list, and no replica may register between these statements.
        statements.addAll(
                isSqlite ? SHUT_OUT : List.of("LOCK replica IN EXCLUSIVE MODE; " + String.join("; ", SHUT_OUT)));
        OldTables.RENAMED.forEach(table -> statements.add("ALTER TABLE " + table + " RENAME TO old_" + table));
        OldTables.DROPPED.forEach(table -> statements.add("DROP TABLE " + table));
        statements.add("DROP TABLE packing");
        (isSqlite ? OLD_INDEXES : List.of(String.join(", ", OLD_INDEXES)))
                .forEach(indexes -> statements.add("DROP INDEX IF EXISTS " + indexes));
        statements.addAll(CONVERSION_INDEXES);
        return statements;
    }
}
