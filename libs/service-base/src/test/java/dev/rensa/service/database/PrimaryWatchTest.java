package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.fixture.ReplicatedPostgres;
import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.service.progress.Progress;
import io.agroal.api.AgroalDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class PrimaryWatchTest {

    private final AtomicLong millis = new AtomicLong();
    private final Progress progress = new Progress(millis::get);
    private final Executor threads = Thread::startVirtualThread;

    private ReplicatedPostgres servers;
    private Database database;
    private PrimaryWatch watch;

    @BeforeEach
    void start() throws IOException, SQLException {
        servers = new ReplicatedPostgres(FailoverDriver.class);
        database = replica();
        watch = new PrimaryWatch(database, (AgroalDataSource) servers.source(), Duration.ofSeconds(10), progress);
        database.update("CREATE TABLE counter AS SELECT generate_series(1, 3) AS id, 0 AS last");
    }

    @AfterEach
    void stop() {
        if (servers != null) {
            servers.close();
        }
    }

    @Test
    void shouldEndOnlyTheTransactionsOfAnotherReplicaThatStandsStill() throws SQLException {
        CompletableFuture<Boolean> thaw = new CompletableFuture<>();
        CompletableFuture<?> frozen = freezeInWrite(replica(), 1, thaw);
        CompletableFuture<?> own = freezeInWrite(database, 2, thaw);
        try (Connection person = servers.source().getConnection()) {
            person.setAutoCommit(false);
            new Sql(person).execute("UPDATE counter SET last = 1 WHERE id = 3");

            checkUntil(() -> database.number("SELECT id FROM counter WHERE id = 1 FOR UPDATE SKIP LOCKED") == 1);

            person.commit();
        }
        thaw.complete(true);
        assertThat(millis.get()).isGreaterThan(5_000);
        assertThat(frozen).failsWithin(Patience.BOUND);
        assertThat(own).succeedsWithin(Patience.BOUND);
    }

    @Test
    void shouldRefuseWritesWhileACommitWaitsForTheStandbyAndLeaveThatCommitAlone() throws SQLException {
        servers.makeSynchronous();
        servers.cutReplication();
        var commit =
                CompletableFuture.runAsync(() -> replica().update("UPDATE counter SET last = 1 WHERE id = 1"), threads);
        servers.awaitBlockedCommit();

        checkUntil(() -> !progress.stalled().isEmpty());

        assertThat(progress.stalled()).extracting(StalledTaskView::waitsFor).containsExactly("standby");
        assertThatThrownBy(() -> database.update("DELETE FROM counter WHERE id = 9"))
                .hasMessageContaining("synchronous standby");
        assertThat(commit).isNotDone();
        assertThat(database.number("SELECT SUM(last) FROM counter")).isZero();
    }

    @Test
    void shouldCommitWithoutTheStandbyOnlyWhenAsked() throws SQLException {
        servers.makeSynchronous();
        servers.cutReplication();
        database.refuseWrites("no standby");

        var commit = CompletableFuture.runAsync(
                () -> database.withoutStandby(() -> database.update("UPDATE counter SET last = 1 WHERE id = 1")),
                threads);

        assertThat(commit).succeedsWithin(Patience.BOUND);
        assertThat(database.number("SELECT SUM(last) FROM counter")).isOne();
        assertThat(database.number("SELECT 1 WHERE current_setting('synchronous_commit') = 'on'"))
                .isOne();
        assertThatThrownBy(() -> database.update("DELETE FROM counter")).hasMessageContaining("no standby");
    }

    @Test
    void shouldCloseTheConnectionsToAFormerPrimaryThatHasNotClosedThem() throws SQLException {
        watch.check();
        try (Connection former = servers.source().getConnection()) {
            Connection driver = former.unwrap(Connection.class);
            servers.cutReplication();
            new Sql(former).execute("ALTER SYSTEM SET default_transaction_read_only = on");
            new Sql(former).execute("SELECT pg_reload_conf()");
            checkUntil(() -> progress.commonWait().isPresent());
            assertThat(driver.isClosed()).isFalse();

            servers.promoteStandby();
            checkUntil(() -> progress.commonWait().isEmpty());

            assertThat(driver.isClosed()).isTrue();
        }
    }

    private Database replica() {
        return new Database(servers.source(), "test", Map.of());
    }

    private CompletableFuture<?> freezeInWrite(Database replica, int row, CompletableFuture<Boolean> thaw) {
        CompletableFuture<Integer> locked = new CompletableFuture<>();
        var write = CompletableFuture.runAsync(
                () -> replica.write(sql -> {
                    locked.complete(sql.update("UPDATE counter SET last = 1 WHERE id = ?", row));
                    thaw.join();
                }),
                threads);
        assertThat(locked).succeedsWithin(Patience.BOUND);
        return write;
    }

    private void checkUntil(BooleanSupplier condition) {
        Patience.until("the watch has noticed it", () -> {
            millis.addAndGet(1_000);
            watch.check();
            return condition.getAsBoolean();
        });
    }
}
