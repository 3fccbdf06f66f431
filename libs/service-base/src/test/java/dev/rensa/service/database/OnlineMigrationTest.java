package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.MigrationRules;
import dev.rensa.fixture.Patience;
import dev.rensa.fixture.TestPostgres;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** A writer that the migration blocks would wait for ever here, because the test keeps the migration from ending. */
@Tag("postgres")
@Timeout(value = Patience.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OnlineMigrationTest {

    private static final String RELEASED = """
        CREATE TABLE replica (beats INTEGER);
        CREATE TABLE transfer (id INTEGER);
        CREATE INDEX transfer_by_id ON transfer (id);
        INSERT INTO replica VALUES (0);
        INSERT INTO transfer VALUES (1);
        """;

    private static final String PAY = "UPDATE replica SET beats = beats + 1; INSERT INTO transfer (id) VALUES (2)";
    private static final String SESSIONS = " FROM pg_stat_activity WHERE datname = current_database() AND ";
    private static final String BUILDER = SESSIONS + "query LIKE 'CREATE INDEX%' AND wait_event = 'virtualxid'";

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @TempDir
    Path folder;

    private URLClassLoader classes;
    private Connection connection;
    private Sql sql;

    @BeforeEach
    void installTheFormerRelease() throws IOException, SQLException {
        source.setUrl(TestPostgres.shared().freshUrl());
        write("V1__released.sql", RELEASED);
        classes = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
        migrate();
        connection = source.getConnection();
        sql = new Sql(connection);
    }

    @AfterEach
    void close() throws IOException, SQLException {
        connection.close();
        classes.close();
    }

    @Test
    void shouldLetOthersWorkWhileItWaitsForATableThatTheyLockFirst() throws Exception {
        write("V2__columns.sql", "ALTER TABLE transfer ADD COLUMN a TEXT;\nALTER TABLE replica ADD COLUMN b TEXT;");
        CompletableFuture<Void> migration;
        try (Connection backup = snapshot("SELECT 1 FROM replica")) {
            migration = start();
            await(SESSIONS + "query LIKE '%ALTER TABLE replica%' AND wait_event = 'relation'");

            sql.execute(PAY);

            assertThat(migration).isNotDone();
            backup.rollback();
        }
        migration.get();
        assertThat(sql.columns("replica")).contains("b");
    }

    @Test
    void shouldLetOthersWriteDuringAnIndexBuildAndLeaveAnInterruptedOneToTheNextReplica() throws Exception {
        write("V2__index.sql", "ALTER TABLE transfer ADD COLUMN a TEXT;\nCREATE INDEX transfer_by_a ON transfer (a);");
        FutureTask<Void> second = new FutureTask<>(this::migrate, null);
        try (Connection backup = snapshot("SELECT 1 FROM replica")) {
            CompletableFuture<Void> first = start();
            await(BUILDER);
            Thread replica = Thread.ofPlatform().daemon().start(second);
            // The server shows its attempts for only a moment, so this waits for the pause between two of them.
            Patience.await().until(replica::getState, Thread.State.TIMED_WAITING::equals);

            sql.execute(PAY);

            assertThat(sql.number("SELECT COUNT(*) FROM pg_index WHERE NOT indisvalid"))
                    .isOne();
            sql.execute("SELECT pg_terminate_backend(pid)" + BUILDER);
            assertThatThrownBy(first::get).hasMessageContaining("no data was lost");
            backup.rollback();
        }
        second.get();
        assertThat(indexes())
                .containsExactly(
                        "CREATE INDEX transfer_by_a ON public.transfer USING btree (a)",
                        "CREATE INDEX transfer_by_id ON public.transfer USING btree (id)");
    }

    /** Each start fails at the moment when it notes a statement as finished, one statement later than the last start. */
    @Test
    void shouldRunEachStatementOnceWhereverItIsInterrupted() throws Exception {
        write("V2__first.sql", """
            -- A comment; with a semicolon;
            ALTER TABLE transfer ADD COLUMN a TEXT;
            DROP INDEX transfer_by_id;
            CREATE UNIQUE INDEX transfer_by_id
                ON transfer (id, a);
            """);
        write("V3__second.sql", "UPDATE replica SET beats = beats + 1;");
        sql.execute("CREATE TABLE flyway_schema_history_steps (step TEXT PRIMARY KEY)");

        for (String step : List.of("2/0", "2/1", "2/2", "3/0")) {
            sql.execute("ALTER TABLE flyway_schema_history_steps ADD CONSTRAINT crash CHECK (step <> '" + step + "')");
            assertThatThrownBy(this::migrate).hasMessageContaining("crash");
            sql.execute("ALTER TABLE flyway_schema_history_steps DROP CONSTRAINT crash");
        }
        sql.execute("ALTER TABLE flyway_schema_history ADD CONSTRAINT crash CHECK (version <> '3')");
        assertThatThrownBy(this::migrate).hasStackTraceContaining("crash");
        sql.execute("ALTER TABLE flyway_schema_history DROP CONSTRAINT crash");
        migrate();

        assertThat(sql.number("SELECT beats FROM replica")).isOne();
        assertThat(indexes())
                .containsExactly("CREATE UNIQUE INDEX transfer_by_id ON public.transfer USING btree (id, a)");
        flyway().load().validate();
    }

    @Test
    void shouldLiftTheTimeLimitsOfTheRole() throws Exception {
        sql.execute("CREATE FUNCTION unlimited(id INTEGER) RETURNS INTEGER IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN"
                + " ASSERT current_setting('statement_timeout') = '0', 'limited'; RETURN id; END $$");
        sql.execute("ALTER ROLE postgres IN DATABASE " + connection.getCatalog() + " SET statement_timeout = '1h'");
        write(
                "V2__long.sql",
                "UPDATE transfer SET id = unlimited(id);\nCREATE INDEX slow ON transfer (unlimited(id));");

        migrate();

        assertThat(indexes()).hasSize(2);
    }

    @Test
    void shouldChangeNothingIfAReleasedMigrationDiffers() throws Exception {
        write("V2__released.sql", "ALTER TABLE transfer ADD COLUMN a TEXT;");
        migrate();
        write("V2__released.sql", "ALTER TABLE transfer ADD COLUMN other TEXT;");
        write("V3__new.sql", "ALTER TABLE transfer ADD COLUMN b TEXT;");

        assertThatThrownBy(this::migrate).hasMessage("incompatible");

        assertThat(sql.columns("transfer")).containsExactly("id", "a");
    }

    @Test
    void shouldKnowTheStatementsThatWouldStillBlock() {
        List<String> blocking = List.of(
                "UPDATE transfer SET a = 'a'",
                "ALTER TABLE transfer ALTER COLUMN id TYPE BIGINT",
                "ALTER TABLE transfer ADD COLUMN a INTEGER DEFAULT random()",
                "ALTER TABLE transfer ADD COLUMN a INTEGER CHECK (a > 0)",
                "ALTER TABLE transfer ADD COLUMN a TEXT UNIQUE",
                "CREATE INDEX IF NOT EXISTS a ON transfer (a)",
                "CREATE TABLE a (id INTEGER); CREATE INDEX a ON transfer (a)");

        assertThat(MigrationRules.blocking(blocking)).isEqualTo(blocking);
    }

    private void write(String name, String script) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("db/migration")).resolve(name), script);
    }

    private FluentConfiguration flyway() {
        return Flyway.configure(classes).dataSource(source);
    }

    private void migrate() {
        Schema.migrate(flyway().load(), "1", "incompatible");
    }

    private CompletableFuture<Void> start() {
        return CompletableFuture.runAsync(this::migrate, Thread.ofPlatform().daemon()::start);
    }

    private Connection snapshot(String query) throws SQLException {
        Connection reader = source.getConnection();
        reader.setAutoCommit(false);
        reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        new Sql(reader).execute(query);
        return reader;
    }

    private void await(String session) {
        Patience.await().until(() -> sql.number("SELECT 1" + session) == 1);
    }

    private List<String> indexes() throws SQLException {
        return sql.query(
                "SELECT pg_get_indexdef(indexrelid) || CASE WHEN indisvalid THEN '' ELSE ' INVALID' END FROM pg_index"
                        + " WHERE indrelid = 'transfer'::regclass ORDER BY 1",
                row -> row.getString(1));
    }
}
