package dev.rensa.service.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatheringTest {

    private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();

    /** One of them arrives during each pause. */
    private final Queue<String> later = new ArrayDeque<>();

    private final Gathering<String> gathering = new Gathering<>(
            queue,
            100,
            item -> !item.equals("!"),
            () -> Optional.ofNullable(later.poll()).ifPresent(queue::add));

    @ParameterizedTest
    @CsvSource({"a, bc, a", "abc, de, abcde", "abc, d!e, abcd!", "abc, defghijk, abcdefgh"})
    void shouldWaitOnlyForABurstAndNotForLong(String waiting, String arriving, String taken) {
        waiting.chars().mapToObj(Character::toString).forEach(queue::add);
        arriving.chars().mapToObj(Character::toString).forEach(later::add);
        List<String> batch = new ArrayList<>(List.of(queue.remove()));

        gathering.fill(batch);

        assertThat(String.join("", batch)).isEqualTo(taken);
    }
}
