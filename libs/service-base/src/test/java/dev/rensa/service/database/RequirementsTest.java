package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("postgres")
class RequirementsTest {

    /** Of the role and of its database. */
    private final String name = "shop_" + UUID.randomUUID().toString().replace("-", "");

    @Test
    void shouldAcceptTheDatabaseOfTheManual() throws SQLException {
        create("UTF8");

        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EUC_JP", "LATIN1"})
    void shouldRefuseAnEncodingThatLacksCharactersUnlessTheDatabaseIsInUse(String encoding) throws SQLException {
        create(encoding);
        assertThatThrownBy(this::warnings).hasMessageContainingAll(encoding, "ENCODING 'UTF8'");

        administer(name, "CREATE TABLE history ()");

        assertThat(warnings()).singleElement().asString().contains(encoding, "ENCODING 'UTF8'");
    }

    @Test
    void shouldOnlyWarnOfAnEncodingThatKeepsAllBytes() throws SQLException {
        create("SQL_ASCII");

        assertThat(warnings()).singleElement().asString().contains("SQL_ASCII");
    }

    @Test
    void shouldRefuseARoleThatCannotCreateTables() throws SQLException {
        create("UTF8");
        administer(name, "ALTER DATABASE NAME OWNER TO postgres");

        assertThatThrownBy(this::warnings).hasMessageContaining("GRANT CREATE ON SCHEMA public TO " + name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        CREATE ROLE NAME_a; GRANT NAME_a TO NAME; ALTER DATABASE NAME OWNER TO NAME_a; ALTER ROLE NAME SET ROLE NAME_a | GRANT pg_read_all_stats, pg_signal_backend TO NAME_a
        ALTER ROLE NAME SET track_activities = off | ALTER ROLE NAME SET track_activities = on
        REVOKE SELECT ON pg_locks FROM PUBLIC      | GRANT SELECT ON pg_stat_activity, pg_locks TO NAME
        """)
    void shouldNameAStatementThatMakesTheOwnSessionsVisible(String cause, String remedy) throws SQLException {
        create("UTF8");
        administer(name, cause);
        assertThat(warnings()).singleElement().asString().contains(remedy.replace("NAME", name));

        administer(name, remedy);

        assertThat(warnings()).isEmpty();
    }

    @Test
    void shouldWarnOfCommitsThatDoNotWaitForTheDisk() throws SQLException {
        create("UTF8");
        administer(name, "ALTER ROLE NAME SET synchronous_commit = off");

        assertThat(warnings()).singleElement().asString().contains("synchronous_commit = off");
    }

    @Test
    void shouldNotDependOnTheDefaultIsolationOfTheDatabase() throws SQLException {
        create("UTF8");
        administer(name, "ALTER ROLE NAME SET default_transaction_isolation = 'repeatable read'");
        Database database = new Database(source(name, name), "test", Map.of());

        var level = database.writeAndGet(sql -> sql.first("SHOW transaction_isolation", row -> row.getString(1)));

        assertThat(level).contains("read committed");
    }

    private void create(String encoding) throws SQLException {
        administer("postgres", "CREATE ROLE NAME LOGIN; ALTER ROLE NAME SET synchronous_commit = on");
        administer(
                "postgres",
                "CREATE DATABASE NAME OWNER NAME ENCODING '" + encoding + "' LOCALE 'C' TEMPLATE template0");
    }

    /** The shared server of the tests always has fsync = off. */
    private List<String> warnings() {
        return Requirements.check(source(name, name), "history").stream()
                .filter(warning -> !warning.contains("fsync"))
                .toList();
    }

    private void administer(String database, String statements) throws SQLException {
        try (Connection connection = source(database, "postgres").getConnection()) {
            new Sql(connection).execute(statements.replace("NAME", name));
        }
    }

    private static PGSimpleDataSource source(String database, String role) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(TestPostgres.shared().url(database));
        source.setUser(role);
        return source;
    }
}
