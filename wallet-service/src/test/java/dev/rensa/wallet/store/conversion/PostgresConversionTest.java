package dev.rensa.wallet.store.conversion;

import dev.rensa.fixture.Patience;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.fixture.JdbcCalls;
import dev.rensa.wallet.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same on PostgreSQL. */
@Tag("postgres")
class PostgresConversionTest extends ConversionTest {
    private static final String BLOCKED =
            "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";

    @Override
    DataSource oldDatabase() throws IOException {
        return OldWallet.postgresql(directory);
    }

    @Override
    TestDatabase emptyDatabase(Path folder) {
        return TestDatabase.postgresql();
    }

    @Test
    void shouldConvertOnceForTwoReplicas() throws SQLException {
        Flyway.configure()
                .dataSource(source)
                .ignoreMigrationPatterns("*:missing")
                .target(Conversion.NEW_TABLES)
                .load()
                .migrate();
        Executor threads = Thread.ofPlatform().daemon()::start;
        JdbcCalls calls = new JdbcCalls();
        Conversion late = new Conversion(calls.countedOn(source).source());
        try (Connection obstacle = source.getConnection()) {
            obstacle.setAutoCommit(false);
            new Sql(obstacle).execute("LOCK event_log IN EXCLUSIVE MODE");
            CompletableFuture<Void> first = CompletableFuture.runAsync(() -> start(source), threads);
            Patience.until("the first replica is within a step", () -> database.number(BLOCKED) == 1);

            CompletableFuture<Void> second = CompletableFuture.runAsync(
                    () -> {
                        late.run();
                        start(source);
                    },
                    threads);
            Patience.until(
                    "the second one keeps asking for its turn, or has begun the same step",
                    () -> calls.commits.get() > 2 || database.number(BLOCKED) == 2);
            obstacle.commit();
            CompletableFuture.allOf(first, second).join();
        }

        assertConverted();
    }
}
