package db.migration;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;

/**
 * Indexes the labels and references of wallets. A search by prefix needs them in the order of their bytes, and no SQL
 * asks both databases for that order. Flyway finds this class by its package and name.
 */
public class V56__wallet_names extends BaseJavaMigration {

    @Override
    public Integer getChecksum() {
        return 1;
    }

    @Override
    public void migrate(Context context) throws SQLException {
        Connection connection = context.getConnection();
        Dialect dialect = Dialect.ofProduct(connection.getMetaData().getDatabaseProductName());
        Sql sql = new Sql(connection);
        sql.execute("CREATE UNIQUE INDEX wallet_by_reference ON wallet (" + dialect.bytewise("reference")
                + ") WHERE reference IS NOT NULL");
        sql.execute(
                "CREATE INDEX wallet_by_label ON wallet (lower(" + dialect.bytewise("label") + "), created_at, id)");
    }
}
