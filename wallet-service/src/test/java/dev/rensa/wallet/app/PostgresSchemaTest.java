package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.fixture.TestPostgres;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.WalletDatabase;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The same migrations on PostgreSQL. */
@Tag("postgres")
class PostgresSchemaTest extends SchemaTest {

    private static final String WAITS_FOR_REPLICA = "SELECT 1 FROM pg_locks JOIN pg_database ON database = oid"
            + " WHERE datname = current_database() AND relation = 'replica'::regclass AND NOT granted";

    private static final String SCHEMA = """
        SELECT concat_ws(' ', table_name, ordinal_position, column_name, data_type, character_maximum_length,
            is_nullable, column_default) FROM information_schema.columns WHERE table_schema = 'public'
        UNION ALL SELECT concat_ws(' ', pg_get_indexdef(indexrelid), indisvalid) FROM pg_index
            JOIN pg_class ON oid = indrelid WHERE relnamespace = 'public'::regnamespace
        UNION ALL SELECT concat_ws(' ', conname, pg_get_constraintdef(oid)) FROM pg_constraint
            WHERE connamespace = 'public'::regnamespace
        UNION ALL SELECT concat_ws(' ', installed_rank, version, description, type, script, checksum, success)
            FROM flyway_schema_history
        ORDER BY 1""";

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @BeforeEach
    void makeADatabase() {
        source.setUrl(TestPostgres.shared().freshUrl());
    }

    @Test
    void shouldNameARefusedLoginAndNotAdviseAnEmptyDatabase() {
        source.setUser("stranger");

        assertThatThrownBy(() -> WalletDatabase.migrate(
                        Flyway.configure().dataSource(source).load(), "an empty database"))
                .hasMessageContaining("stranger")
                .hasMessageNotContaining("an empty database");
    }

    /** The former releases lock {@code replica} first, and then the tables of payments. */
    @ParameterizedTest
    @ValueSource(strings = {"44", "46"})
    void shouldUpgradeBesideTheFormerReleaseToWhatFlywayAloneWouldMake(String lastReleasedMigration) throws Exception {
        Flyway flyway = Flyway.configure().dataSource(source).load();
        Flyway.configure()
                .dataSource(source)
                .target(lastReleasedMigration)
                .load()
                .migrate();
        CompletableFuture<Void> upgrade;
        try (Connection former = source.getConnection()) {
            former.setAutoCommit(false);
            new Sql(former).execute("LOCK replica IN ROW EXCLUSIVE MODE");
            upgrade = CompletableFuture.runAsync(
                    () -> WalletDatabase.migrate(flyway, "an empty database"),
                    Thread.ofPlatform().daemon()::start);
            WalletDatabase observer = new WalletDatabase(source);
            Patience.await().until(() -> observer.number(WAITS_FOR_REPLICA) == 1);

            new Sql(former).execute("LOCK transfer, transfer_event, received_payment IN ROW EXCLUSIVE MODE NOWAIT");
            former.commit();
        }
        upgrade.get();

        assertThat(schema(source)).isEqualTo(schema(TestPostgres.shared().database()));
    }

    private static List<String> schema(DataSource database) {
        return new WalletDatabase(database).query(SCHEMA, row -> row.getString(1));
    }

    @Override
    DataSource source() {
        return source;
    }
}
