package dev.rensa.service.database;

import static dev.rensa.fixture.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.fixture.TestPostgres;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class SignalTest {

    private static final String LISTENERS =
            " FROM pg_stat_activity WHERE datname = current_database() AND query = 'LISTEN news'";

    private final Database database = new Database(TestPostgres.shared().database(_ -> {}), "test", Map.of());

    @Test
    void shouldWakeAnotherProcessAlsoAfterALostConnection() throws InterruptedException {
        Semaphore heard = new Semaphore(0);
        Runnable stop = new Signal(database, "news").listen(heard::release);
        try {
            long first = awaitListener(session -> session != 0);
            database.query("SELECT pg_terminate_backend(pid)" + LISTENERS, _ -> true);
            awaitListener(session -> session != 0 && session != first);

            new Signal(database, "news").send();

            assertThat(heard.tryAcquire(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
        } finally {
            stop.run();
        }
        awaitListener(session -> session == 0);
    }

    private long awaitListener(LongPredicate condition) {
        return await().until(() -> database.number("SELECT pid" + LISTENERS + " AND state = 'idle'"), condition::test);
    }
}
