package dev.rensa.wallet.store.search;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;

/** The same on PostgreSQL, with the statistics that a server gathers by itself. */
@Tag("postgres")
class PostgresSearchTest extends SearchTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }

    @Override
    void startCounting() throws SQLException {
        new Sql(connection).execute("VACUUM ANALYZE");
    }

    @Override
    long work() {
        database.query("SELECT pg_stat_force_next_flush()", _ -> true);
        return database.number(
                "SELECT (SELECT SUM(seq_tup_read) FROM pg_stat_user_tables WHERE schemaname = current_schema)"
                        + " + (SELECT SUM(idx_tup_read) FROM pg_stat_user_indexes WHERE schemaname = current_schema)");
    }
}
