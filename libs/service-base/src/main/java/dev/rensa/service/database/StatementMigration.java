package dev.rensa.service.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;

/** A migration whose statements depend on the database. It only lists them, so that they can run one by one. */
public abstract class StatementMigration extends BaseJavaMigration {

    /**
     * Lists the statements, and changes nothing. An interrupted migration asks again, and goes on at the same position.
     */
    protected abstract List<String> statements(Sql sql, Dialect dialect) throws SQLException;

    @Override
    public final void migrate(Context context) throws SQLException {
        Connection connection = context.getConnection();
        Sql sql = new Sql(connection);
        for (String statement : statements(sql, Dialect.of(connection))) {
            sql.execute(statement);
        }
    }
}
