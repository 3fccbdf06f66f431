package dev.rensa.wallet.app;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.TestPostgres;
import dev.rensa.wallet.store.WalletDatabase;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The same migrations on PostgreSQL. */
@Tag("postgres")
class PostgresSchemaTest extends SchemaTest {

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

    @Override
    DataSource source() {
        return source;
    }
}
