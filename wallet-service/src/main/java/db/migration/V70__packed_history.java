package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.service.database.StatementMigration;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the empty tables of packed payments. It reads and changes no payment. Only a new database starts with
 * packing switched on, because no older version has used it.
 */
public class V70__packed_history extends StatementMigration {
    /** Every BIGINT that names something is a fingerprint. A place is the height times 2^24, plus the position. */
    private static final String INDEX_COLUMNS = """
        network BIGINT NOT NULL, wallet BIGINT NOT NULL, account BIGINT NOT NULL, place BIGINT NOT NULL,
        counterparty BIGINT, memo BIGINT, asset BIGINT, segment INTEGER NOT NULL, id BYTEA NOT NULL""";

    private static final List<String> TABLES = List.of(
            "CREATE TABLE packed_segment (id INTEGER PRIMARY KEY, kind VARCHAR(16) NOT NULL, data BYTEA NOT NULL)",
            "CREATE TABLE packed_span (span BIGINT NOT NULL, segment INTEGER NOT NULL, PRIMARY KEY (span, segment))",
            "CREATE TABLE packed_transfer (nonce BIGINT, request_key BIGINT, " + INDEX_COLUMNS + ", PRIMARY KEY (id))",
            "CREATE INDEX packed_transfer_by_wallet ON packed_transfer (wallet, id)",
            "CREATE INDEX packed_transfer_by_nonce ON packed_transfer (account, nonce)",
            "CREATE INDEX packed_transfer_by_place ON packed_transfer (network, place)",
            "CREATE INDEX packed_transfer_by_request_key ON packed_transfer (request_key, (wallet + 0))"
                    + " WHERE request_key IS NOT NULL",
            "CREATE INDEX packed_transfer_by_counterparty ON packed_transfer (counterparty, id)",
            "CREATE INDEX packed_transfer_by_memo ON packed_transfer (memo, id) WHERE memo IS NOT NULL",
            "CREATE INDEX packed_transfer_by_asset ON packed_transfer (asset, id) WHERE asset IS NOT NULL",
            "CREATE TABLE packed_received (block_at BIGINT NOT NULL, " + INDEX_COLUMNS + ", PRIMARY KEY (id, network))",
            "CREATE INDEX packed_received_by_wallet ON packed_received (wallet, place)",
            "CREATE INDEX packed_received_by_account ON packed_received (account, place)",
            "CREATE INDEX packed_received_by_place ON packed_received (network, place)",
            "CREATE INDEX packed_received_by_time ON packed_received (block_at, place)",
            "CREATE INDEX packed_received_by_counterparty ON packed_received (counterparty, place)",
            "CREATE INDEX packed_received_by_memo ON packed_received (memo, place) WHERE memo IS NOT NULL",
            "CREATE INDEX packed_received_by_asset ON packed_received (asset, place) WHERE asset IS NOT NULL",
            "CREATE TABLE packing (id INTEGER PRIMARY KEY CHECK (id = 1), enabled INTEGER NOT NULL)",
            "CREATE TABLE replica_format (format INTEGER PRIMARY KEY)",
            "INSERT INTO replica_format (format) VALUES (1), (2)");

    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    protected List<String> statements(Sql sql, Dialect dialect) throws SQLException {
        boolean isNew = sql.number("SELECT 1 FROM vault UNION ALL SELECT 1 FROM wallet"
                        + " UNION ALL SELECT 1 FROM network UNION ALL SELECT 1 FROM replica LIMIT 1")
                == 0;
        List<String> statements = new ArrayList<>(TABLES);
        statements.add("INSERT INTO packing (id, enabled) VALUES (1, " + (isNew ? 1 : 0) + ")");
        if (dialect == Dialect.SQLITE) {
            // SQLite adds such a column only to an empty table. Its one process has ended.
            statements.add("DELETE FROM replica");
        }
        statements.add("ALTER TABLE replica ADD COLUMN format INTEGER DEFAULT 1 REFERENCES replica_format (format)");
        // It comes last, so that no statement changes its position if an interrupted migration finds the database used.
        if (isNew) {
            statements.add("CREATE INDEX received_event_by_payment ON received_event (payment_id)");
        }
        return statements;
    }
}
