package dev.rensa.service.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchedulerFallbackTest {
    private long seconds = 1_000;
    private int runs;
    private final SchedulerFallback fallback = new SchedulerFallback(
            () -> Instant.ofEpochSecond(seconds),
            List.of(new SchedulerFallback.Job(Duration.ofSeconds(10), () -> runs++)));

    @Test
    void shouldRunJobsOnlyUntilTheFormerTimeHasReturned() {
        pass(100);
        assertThat(runs).isZero();

        seconds -= 65;
        pass(200);

        assertThat(runs).isEqualTo(6);
    }

    private void pass(int count) {
        for (int i = 0; i < count; i++) {
            seconds++;
            fallback.tick();
        }
    }
}
