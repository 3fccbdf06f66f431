package dev.rensa.service.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedReadsTest {

    private final BlockingQueue<List<String>> calls = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> slowCallEnds = new CompletableFuture<>();
    private final AtomicInteger version = new AtomicInteger(1);
    private final SharedReads<String, String> reads = new SharedReads<>(3, Duration.ofDays(1), this::call);

    @Test
    void shouldNeverAnswerWithACallThatBeganEarlier() throws Exception {
        var early = beginSlowCall(reads);
        version.set(2);

        var late = reads.join("slow");
        slowCallEnds.complete(null);

        assertThat(early.get()).containsEntry("slow", "slow 1");
        assertThat(late.get()).containsEntry("slow", "slow 2");
    }

    @Test
    void shouldCombineTheKeysThatWaitUpToTheLimit() throws Exception {
        var _ = beginSlowCall(reads);

        var results = Stream.of("a", "b", "a", "c", "b", "d").map(reads::join).toList();
        slowCallEnds.complete(null);

        assertThat(results.getLast().get()).containsOnlyKeys("d");
        assertThat(calls).containsExactly(List.of("a", "b", "c"), List.of("d"));
    }

    @Test
    void shouldNotWaitForACallThatHangs() throws Exception {
        SharedReads<String, String> impatient = new SharedReads<>(3, this::call);
        var _ = beginSlowCall(impatient);

        assertThat(impatient.read("a")).contains("a 1");
    }

    @Test
    void shouldPassOnAFailureAndThenGoOn() throws Exception {
        assertThatThrownBy(() -> reads.read("broken")).isInstanceOf(ArithmeticException.class);

        assertThat(reads.read("a")).contains("a 1");
    }

    @Test
    void shouldServeTheOthersWhenOneCallerIsInterrupted() throws Exception {
        var _ = beginSlowCall(reads);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> reads.read("a")).isInstanceOf(InterruptedException.class);

        var other = reads.join("b");
        slowCallEnds.complete(null);

        assertThat(other.get()).containsEntry("b", "b 1");
    }

    private Future<Map<String, String>> beginSlowCall(SharedReads<String, String> shared) throws InterruptedException {
        var result = shared.join("slow");
        calls.take();
        return result;
    }

    private Map<String, String> call(List<String> keys) {
        int seen = version.get();
        calls.add(keys);
        if (keys.contains("slow")) {
            slowCallEnds.join();
        }
        if (keys.contains("broken")) {
            throw new ArithmeticException();
        }
        return keys.stream().collect(Collectors.toMap(key -> key, key -> key + " " + seen));
    }
}
