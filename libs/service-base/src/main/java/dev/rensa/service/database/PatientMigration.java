package dev.rensa.service.database;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalConnectionFactoryConfigurationSupplier;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.pool.DataSource;
import java.util.function.Consumer;
import org.flywaydb.core.Flyway;
import org.jboss.logging.Logger;

/**
 * Gives migrations their own connections to PostgreSQL. The connections of a pool end a statement that is silent for too
 * long, but indexing a large table can take many minutes.
 */
public final class PatientMigration {

    /** One holds the lock of the schema. Flyway needs one for its own lock, one for its work and others for a moment. */
    private static final int CONNECTIONS = 5;

    private static final int NO_LIMIT = -1;

    private static final Logger LOG = Logger.getLogger(PatientMigration.class);

    private PatientMigration() {}

    /**
     * Checks the {@link Requirements}, and runs the migrations. After a failover they go on at the new primary.
     *
     * @param flyway the migrations, configured for the pool
     * @param pool names the server
     * @param migrate runs the migrations it is given
     */
    public static void run(Flyway flyway, AgroalDataSource pool, Consumer<Flyway> migrate) {
        new LongWork(pool).repeatable(() -> attempt(flyway, pool, migrate));
    }

    private static void attempt(Flyway flyway, AgroalDataSource pool, Consumer<Flyway> migrate) {
        AgroalConnectionFactoryConfigurationSupplier connection = new AgroalConnectionFactoryConfigurationSupplier(
                        pool.getConfiguration().connectionPoolConfiguration().connectionFactoryConfiguration())
                .jdbcProperty("socketTimeout", "0")
                // A pooler may not keep prepared statements.
                .jdbcProperty("prepareThreshold", "0")
                // Detects a pooler that has disappeared.
                .jdbcProperty("tcpKeepAlive", "true");
        AgroalDataSourceConfigurationSupplier configuration = new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(
                        connections -> connections.maxSize(CONNECTIONS).connectionFactoryConfiguration(connection));
        // Not by AgroalDataSource.from, which finds the class by its name: native images do not contain that.
        try (AgroalDataSource source = new DataSource(configuration.get())) {
            Requirements.check(source, flyway.getConfiguration().getTable()).forEach(LOG::warn);
            migrate.accept(Flyway.configure(flyway.getConfiguration().getClassLoader())
                    .configuration(flyway.getConfiguration())
                    .dataSource(source)
                    .lockRetryCount(NO_LIMIT)
                    .load());
        }
    }
}
