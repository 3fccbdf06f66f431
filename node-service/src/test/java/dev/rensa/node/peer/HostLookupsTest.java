package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostLookupsTest {

    private final HostLookups lookups = new HostLookups();

    @Test
    void shouldKnowLiteralAddressesAtOnce() {
        assertThat(lookups.addresses("192.0.2.1", 1).toCompletableFuture())
                .isCompletedWithValue(List.of(InetAddress.ofLiteral("192.0.2.1")));
        assertThat(lookups.addresses("2001:db8::1", 1).toCompletableFuture()).isCompleted();
    }

    @Test
    void shouldShareConcurrentLookupsButNotLaterOnes() throws Exception {
        CountDownLatch silence = new CountDownLatch(1);
        AtomicInteger asked = new AtomicInteger();

        List<CompletableFuture<Integer>> answers = IntStream.range(0, 100)
                .mapToObj(_ -> lookups.ask("name", () -> {
                            silence.await();
                            return asked.incrementAndGet();
                        })
                        .toCompletableFuture())
                .toList();
        assertThat(answers.getFirst().cancel(false)).as("one gives up").isTrue();
        silence.countDown();

        assertThat(answers.getLast().get(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(1);
        assertThat(lookups.ask("name", asked::incrementAndGet)
                        .toCompletableFuture()
                        .get(Patience.SECONDS, TimeUnit.SECONDS))
                .isEqualTo(2);
    }

    @Test
    void shouldRefuseWhatIsBeyondItsBoundsInsteadOfKeepingIt() {
        CountDownLatch silence = new CountDownLatch(1);
        try {
            for (int i = 0; i < HostLookups.MAX_THREADS + HostLookups.MAX_WAITING; i++) {
                assertThat(lookups.ask("name " + i, () -> {
                                    silence.await();
                                    return 0;
                                })
                                .toCompletableFuture())
                        .isNotDone();
            }

            assertThat(lookups.ask("one more", () -> 0).toCompletableFuture()).isCompletedExceptionally();
        } finally {
            silence.countDown();
        }
    }
}
