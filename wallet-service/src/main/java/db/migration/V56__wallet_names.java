package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.service.database.StatementMigration;
import java.util.List;

/**
 * Indexes the labels and references of wallets. A search by prefix needs them in the order of their bytes, and no SQL
 * asks both databases for that order. Flyway finds this class by its package and name.
 */
public class V56__wallet_names extends StatementMigration {

    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    protected List<String> statements(Sql sql, Dialect dialect) {
        return List.of(
                "CREATE UNIQUE INDEX wallet_by_reference ON wallet (" + dialect.bytewise("reference")
                        + ") WHERE reference IS NOT NULL",
                "CREATE INDEX wallet_by_label ON wallet (lower(" + dialect.bytewise("label") + "), created_at, id)");
    }
}
