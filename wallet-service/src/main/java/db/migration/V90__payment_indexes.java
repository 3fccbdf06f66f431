package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.service.database.StatementMigration;
import dev.rensa.wallet.store.conversion.OldTables;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Indexes the payments after their conversion, because sorting once is faster than adding each row to an index. */
public class V90__payment_indexes extends StatementMigration {

    /** For a condition with IN, SQLite would build a temporary table at each write, which triples its cost. */
    private static final List<String> INDEXES = List.of(
            "CREATE UNIQUE INDEX sent_by_key ON sent (idempotency_key, wallet_id, network)"
                    + " WHERE idempotency_key IS NOT NULL",
            "CREATE UNIQUE INDEX sent_by_nonce ON sent (network, sender, nonce)"
                    + " WHERE (state = 'reserved' OR state = 'signed' OR state = 'submitted' OR state = 'mined')",
            "CREATE INDEX sent_open ON sent (network, id) WHERE "
                    + "(state = 'requested' OR state = 'reserved' OR state = 'signed' OR state = 'submitted' OR state = 'mined')",
            "CREATE INDEX sent_requested ON sent (network, id) WHERE state = 'requested'",
            "CREATE INDEX sent_final ON sent (network, height) WHERE state = 'final'",
            "CREATE INDEX sent_final_by_nonce ON sent (sender, network, nonce) WHERE state = 'final'",
            "CREATE INDEX sent_unpaid ON sent (id) WHERE (state = 'failed' OR state = 'replaced' OR state = 'expired')",
            "CREATE INDEX sent_ended ON sent (network, transaction_id)"
                    + " WHERE (state = 'failed' OR state = 'replaced' OR state = 'expired') AND transaction_id IS NOT NULL",
            "CREATE INDEX sent_of_former_chain ON sent (network, block) WHERE chain < 0",
            "CREATE INDEX sent_by_former_key ON sent (former_key, id) WHERE former_key IS NOT NULL",
            "CREATE INDEX sent_by_wallet ON sent (wallet_id, network, id)",
            "CREATE INDEX sent_by_memo ON sent (memo, id) WHERE memo <> ''",
            "CREATE INDEX sent_by_counterparty ON sent (substr(counterparty, 1, 4), id)",
            "CREATE INDEX sent_by_asset ON sent (substr(asset, 1, 4), id) WHERE asset IS NOT NULL",
            "CREATE INDEX received_in_order ON received (chain, height, position)",
            "CREATE INDEX received_by_height ON received (network, height) WHERE state <> 'orphaned'",
            "CREATE INDEX received_unsettled ON received (network, height) WHERE state = 'mined'",
            "CREATE INDEX received_orphaned ON received (chain, height, position) WHERE state = 'orphaned'",
            "CREATE INDEX received_by_time ON received (block_at, chain, height)",
            "CREATE INDEX received_by_account ON received (wallet_id, account_index, chain, height, position)",
            "CREATE INDEX received_by_wallet ON received (wallet_id, chain, height, position)"
                    + " WHERE account_index > 0",
            "CREATE INDEX received_by_memo ON received (memo, chain, height, position) WHERE memo <> ''",
            "CREATE INDEX received_by_counterparty ON received (substr(counterparty, 1, 4), chain, height, position)",
            "CREATE INDEX received_by_asset ON received (substr(asset, 1, 4), chain, height, position)"
                    + " WHERE asset IS NOT NULL",
            "CREATE INDEX replaced_by_transfer ON replaced_transaction (transfer_id)");

    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    protected List<String> statements(Sql sql, Dialect dialect) throws SQLException {
        if (OldTables.havePayments(sql)) {
            throw new SQLException("the payments are not converted yet: start the wallet again");
        }
        List<String> statements = new ArrayList<>(INDEXES);
        // Statistics of empty tables would make PostgreSQL plan for empty tables.
        if (dialect == Dialect.POSTGRESQL && sql.number("SELECT 1 FROM event_log LIMIT 1") == 1) {
            statements.add("ANALYZE sent, received");
        }
        return statements;
    }
}
