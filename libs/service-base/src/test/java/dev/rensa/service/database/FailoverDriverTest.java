package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.fixture.TestCertificate;
import dev.rensa.fixture.TestPostgres;
import dev.rensa.service.database.FreezingServer.Stage;
import io.agroal.api.AgroalDataSource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The URL lists a server that can freeze, and then another one. Statements may take an hour, as those of a backup. */
@Tag("postgres")
class FailoverDriverTest {

    private static final String READ_ONLY = "&options=-c%20default_transaction_read_only=on";

    private static SSLContext tls;
    private static TestPostgres successor;

    private FreezingServer first;
    private int firstPort;
    private int secondPort;

    @BeforeAll
    static void makeCertificate(@TempDir Path directory) throws Exception {
        tls = TestCertificate.make(directory, "database").presented();
    }

    @BeforeEach
    void start() throws IOException {
        successor = successor == null ? TestPostgres.own() : successor;
        firstPort = portOf(TestPostgres.shared());
        secondPort = portOf(successor);
        first = new FreezingServer(firstPort, tls);
    }

    @AfterEach
    void stop() throws IOException {
        if (first != null) {
            first.close();
        }
    }

    @AfterAll
    static void stopSuccessor() {
        if (successor != null) {
            successor.close();
        }
    }

    @ParameterizedTest
    @EnumSource(Stage.class)
    void shouldWaitOnceForAFrozenServerAndThenStayWithTheNextOne(Stage stage) throws SQLException {
        first.freeze(stage);

        assertThat(inBackground(() -> portAt(both())))
                .succeedsWithin(Patience.BOUND)
                .isEqualTo(secondPort);

        try (Connection next = connect(both())) {
            assertThat(next.getNetworkTimeout()).isEqualTo(3_600_000);
        }
        assertThat(first.accepted()).isOne();
    }

    @Test
    void shouldPassARefusingServer() throws IOException, SQLException {
        first.close();

        assertThat(portAt(both())).isEqualTo(secondPort);
    }

    @Test
    void shouldNameTheFaultOfEachServerAlsoIfTheUrlAsksForNoLimit() {
        first.freeze(Stage.IN_LOGIN);

        assertThat(inBackground(() -> portAt(both() + READ_ONLY + "&connectTimeout=0&loginTimeout=0")))
                .failsWithin(Patience.BOUND)
                .withThrowableThat()
                .withMessageContaining(first.address() + ": no answer within 3 s")
                .withMessageContaining(secondPort + " is a standby");
    }

    @Test
    void shouldReportARefusedLoginRatherThanAnotherServersAbsence() throws IOException {
        first.close();

        assertThatThrownBy(() -> portAt(both() + "&user=stranger"))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("28000"));
    }

    @Test
    void shouldTakeAStandbyIfThatIsPermittedAndNoPrimaryAnswers() throws SQLException {
        assertThat(portAt(both() + READ_ONLY + "&targetServerType=preferPrimary"))
                .isEqualTo(firstPort);
    }

    @Test
    void shouldEndAWriteThatAFrozenServerDoesNotReadWhenItsSuccessorIsFound() throws SQLException {
        Connection former = connect(both());
        first.freeze(Stage.BEFORE_TLS);
        byte[] moreThanTheSocketsHold = new byte[32 << 20];
        Future<Long> write = inBackground(() -> new Sql(former).number("SELECT length(?)", moreThanTheSocketsHold));
        Patience.until("the write has begun", first::holdsBytes);

        assertThat(inBackground(() -> portAt(both()))).succeedsWithin(Patience.BOUND);

        assertThat(write).failsWithin(Patience.BOUND).withThrowableThat().withCauseInstanceOf(SQLException.class);
    }

    @Test
    void shouldRepeatLongWorkAtTheNewPrimary() throws SQLException {
        try (AgroalDataSource pool = TestPostgres.pool(both(), FailoverDriver.class)) {
            Database database = new Database(pool, "test", Map.of());
            List<Long> ports = new CopyOnWriteArrayList<>();

            Future<?> work = inBackground(() -> {
                new LongWork(pool).repeatable(() -> {
                    ports.add(database.number("SHOW port"));
                    first.freeze(Stage.BEFORE_TLS);
                    database.number("SELECT 1");
                });
                return true;
            });

            assertThat(work).succeedsWithin(Patience.BOUND);
            assertThat(ports).containsExactly((long) firstPort, (long) secondPort);
        }
    }

    @Test
    void shouldRepeatLongWorkWhoseServerEndsItsConnection() throws SQLException {
        try (AgroalDataSource pool = TestPostgres.pool(both(), FailoverDriver.class)) {
            Database database = new Database(pool, "test", Map.of());
            List<Long> sessions = new ArrayList<>();

            new LongWork(pool).repeatable(() -> {
                sessions.add(database.number("SELECT pg_backend_pid()"));
                if (sessions.size() == 1) {
                    database.number("SELECT 1 FROM pg_terminate_backend(pg_backend_pid()), pg_sleep(60)");
                }
            });

            assertThat(sessions).hasSize(2).doesNotHaveDuplicates();
        }
    }

    @Test
    void shouldSpreadConnectionsIfTheUrlAsksForThat() throws SQLException {
        String url = both() + READ_ONLY + "&targetServerType=any&loadBalanceHosts=true";
        Set<Integer> ports = new HashSet<>();

        for (int attempt = 0; attempt < 60 && ports.size() < 2; attempt++) {
            ports.add(portAt(url));
        }

        assertThat(ports).containsExactlyInAnyOrder(firstPort, secondPort);
    }

    @Test
    void shouldEndLongWorkOnlyWhenItsServerIsSilent() throws SQLException {
        try (AgroalDataSource pool = TestPostgres.pool(url(first.address()), FailoverDriver.class)) {
            Database database = new Database(pool, "test", Map.of());
            Future<?> work = inBackground(() -> {
                new LongWork(pool, Duration.ZERO).once(() -> database.number("SELECT 1 FROM pg_sleep(3600)"));
                return true;
            });
            Patience.until("two probes have passed", () -> first.accepted() > 3);
            assertThat(work).isNotDone();

            first.freeze(Stage.BEFORE_TLS);

            assertThat(work)
                    .failsWithin(Patience.BOUND)
                    .withThrowableThat()
                    .withCauseInstanceOf(DatabaseException.class);
        }
    }

    private String both() {
        return url(first.address() + ",127.0.0.1:" + secondPort);
    }

    private static String url(String servers) {
        return "jdbc:postgresql://" + servers + "/postgres?user=postgres&targetServerType=primary&socketTimeout=3600";
    }

    private static Connection connect(String url) throws SQLException {
        return new FailoverDriver().connect(url, new Properties());
    }

    private static int portAt(String url) throws SQLException {
        try (Connection connection = connect(url)) {
            return (int) new Sql(connection).number("SHOW port");
        }
    }

    private static int portOf(TestPostgres server) {
        return URI.create(server.url("postgres").substring("jdbc:".length())).getPort();
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}
