package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.store.JdbcRefusalStore;
import dev.rensa.wallet.transfer.Attempt;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("postgres")
class PostgresStalledAttemptTest extends StalledAttemptTest {

    @Override
    TestDatabase database(Path home) {
        return TestDatabase.postgresql();
    }

    @Test
    void shouldNotCloseARequestThatAnotherReplicaCommits() {
        Attempt attempt = attempt("k", Duration.ZERO, false);

        bench.database().write(sql -> {
            JdbcRefusalStore.requireUnrefused(sql, bench.database(), List.of(attempt));
            assertThat(CompletableFuture.supplyAsync(() -> refusals.close(attempt.request()))
                            .join())
                    .isFalse();
        });

        assertThat(refusals.isClosed(attempt.request())).isFalse();
    }

    @Test
    void shouldNoteNoRefusalWhileAnotherReplicaCommitsTheRequest() {
        Attempt attempt = attempt("k", Duration.ZERO, false);

        bench.database().write(sql -> {
            JdbcRefusalStore.requireUnrefused(sql, bench.database(), List.of(attempt));
            assertThat(CompletableFuture.supplyAsync(() -> refusals.note(attempt.request()))
                            .join())
                    .isFalse();
        });

        assertThat(refusals.note(attempt.request())).isTrue();
    }
}
