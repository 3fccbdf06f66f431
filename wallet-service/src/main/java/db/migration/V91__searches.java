package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.service.database.StatementMigration;
import java.util.ArrayList;
import java.util.List;

/** Indexes for the searches by name, by idempotency key, by order number and by the time of a block. */
public class V91__searches extends StatementMigration {
    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    protected List<String> statements(Sql sql, Dialect dialect) {
        boolean isSqlite = dialect == Dialect.SQLITE;
        // An operator's sqlite3 before 3.41 has no unhex(), and its VACUUM builds every index again.
        String isAnHourOlder = isSqlite
                ? "hex(id) < printf('%012X', max(updated_at - 3600000, 0))"
                : "id < substr(int8send(GREATEST(updated_at - 3600000, 0)), 3)";
        List<String> statements = new ArrayList<>(List.of(
                "CREATE TABLE wallet_word (word BYTEA NOT NULL, wallet_id " + dialect.bytewise("VARCHAR(36)")
                        + " NOT NULL, PRIMARY KEY (word, wallet_id))" + (isSqlite ? " WITHOUT ROWID" : ""),
                "CREATE INDEX word_by_wallet ON wallet_word (wallet_id, word)",
                "ALTER TABLE wallet ADD COLUMN indexed_label TEXT",
                "CREATE INDEX wallet_unindexed ON wallet (id) WHERE CASE WHEN indexed_label = label THEN 0 ELSE 1 END = 1",
                "CREATE INDEX approval_by_key ON approval (idempotency_key) WHERE idempotency_key IS NOT NULL",
                "CREATE INDEX sale_refund_by_key ON sale_refund (substr(id, 17))",
                "CREATE INDEX sent_delayed ON sent (height) WHERE height IS NOT NULL AND CASE WHEN ((flags & 4) <> 0) OR "
                        + isAnHourOlder + " THEN 1 ELSE 0 END = 1"));
        for (String table : List.of("sent", "received")) {
            statements.add(
                    "CREATE INDEX " + table + "_by_marked_memo ON " + table + " (" + dialect.bytewise("memo")
                            + ") WHERE asset IS NOT NULL AND (substr(memo, length(memo) - 32, 1) = ' ' OR memo LIKE '% part % of %')");
        }
        return statements;
    }
}
