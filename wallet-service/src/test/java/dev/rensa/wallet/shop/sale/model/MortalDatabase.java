package dev.rensa.wallet.shop.sale.model;

import dev.rensa.wallet.fixture.TestDatabase;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.sqlite.SQLiteDataSource;

/** One process's connections to a SQLite file that is never synced. The process can die between any two writes. */
final class MortalDatabase implements AutoCloseable {

    private static final long NEVER = Long.MAX_VALUE;

    private final AgroalDataSource pool;
    private final AtomicLong writesLeft = new AtomicLong(NEVER);

    MortalDatabase(Path directory) {
        String url = "jdbc:sqlite:" + directory.resolve("wallet.db")
                + "?journal_mode=WAL&synchronous=OFF&busy_timeout=10000&transaction_mode=IMMEDIATE&foreign_keys=true";
        try {
            pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                    .connectionPoolConfiguration(connections -> connections
                            .maxSize(16)
                            .connectionFactoryConfiguration(
                                    factory -> factory.jdbcUrl(url).jdbcProperty("jdbc.get_generated_keys", "false"))));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    TestDatabase home() {
        return TestDatabase.migrated(pool, new SQLiteDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                if (writesLeft.decrementAndGet() < 0) {
                    throw new SQLException("the process is dead");
                }
                return pool.getConnection();
            }
        });
    }

    void dieAfter(int writes) {
        writesLeft.set(writes);
    }

    void survive() {
        writesLeft.set(NEVER);
    }

    boolean isDead() {
        return writesLeft.get() < 0;
    }

    @Override
    public void close() {
        pool.close();
    }
}
