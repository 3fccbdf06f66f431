package dev.rensa.service.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkLoopTest {

    @Test
    void shouldContinueAfterAStepThatFails() throws InterruptedException {
        CountDownLatch steps = new CountDownLatch(3);

        try (WorkLoop loop = new WorkLoop("test", Duration.ofMillis(1), Patience.BOUND, () -> {
            steps.countDown();
            throw new IllegalStateException("on purpose");
        })) {
            loop.start();

            assertThat(steps.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void shouldInterruptTheStepAndThenDoTheLastThing() throws InterruptedException {
        List<String> done = new CopyOnWriteArrayList<>();
        CountDownLatch begun = new CountDownLatch(1);
        WorkLoop loop = new WorkLoop(
                "test",
                Duration.ZERO,
                Patience.BOUND,
                () -> {
                    begun.countDown();
                    done.add("step");
                    Thread.sleep(Patience.BOUND.multipliedBy(2));
                },
                () -> done.add("last, interrupted: " + Thread.currentThread().isInterrupted()));
        loop.start();
        assertThat(begun.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();

        loop.close();

        assertThat(done).containsExactly("step", "last, interrupted: false");
        assertThat(loop.isClosed()).isTrue();
    }

    /** A service that fails at its start closes what it has made so far. */
    @Test
    void shouldCloseWithoutAStart() {
        WorkLoop loop = new WorkLoop("test", Duration.ZERO, Patience.BOUND, () -> {});

        loop.close();

        assertThat(loop.isClosed()).isTrue();
    }
}
