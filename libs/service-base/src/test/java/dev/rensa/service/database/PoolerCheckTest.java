package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.TestPostgres;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class PoolerCheckTest {

    /** The driver names a statement at its fifth use. */
    private static final int USES = 10;

    private final String url = TestPostgres.shared().freshUrl();

    @Test
    void shouldPrepareStatementsOnADirectConnection() throws SQLException {
        assertThat(statementsLeftInTheSession()).isNotEmpty();
    }

    @Test
    void shouldLeaveNoStatementsInTheSessionOfAPooler() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            // As behind a pooler, the session has another process id than the greeting.
            statement.execute("CREATE FUNCTION public.pg_backend_pid() RETURNS integer RETURN -1");
        }

        assertThat(statementsLeftInTheSession()).isEmpty();
    }

    private List<String> statementsLeftInTheSession() throws SQLException {
        var configuration = new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(pool -> pool.maxSize(1)
                        .connectionFactoryConfiguration(connections ->
                                connections.jdbcUrl(url).jdbcProperty("currentSchema", "public,pg_catalog")));
        try (AgroalDataSource pool = PoolerCheck.install(AgroalDataSource.from(configuration))) {
            List<String> statements = List.of();
            for (int use = 0; use < USES; use++) {
                statements = DatabaseTransaction.run(
                        pool,
                        connection -> new Sql(connection)
                                .query("SELECT statement FROM pg_prepared_statements", row -> row.getString(1)));
            }
            return statements;
        }
    }
}
