package dev.rensa.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A peer that reads fast or slowly. It is checked once per second, with a grace period of five seconds. */
class ReadPaceTest {
    private static final long SECOND = 1_000_000_000;
    private static final int GRACE = 5;
    private static final int LONG = 60;
    private static final long MUCH = ReadPace.LOW_BYTES + 1;

    @Test
    void shouldDropAPeerThatReadsNothingWhileOthersWait() {
        assertThat(secondsUntilTooSlow(0, MUCH, _ -> true)).isEqualTo(GRACE);
    }

    @Test
    void shouldDropAPeerThatKeepsReadingTooLittle() {
        assertThat(secondsUntilTooSlow(ReadPace.MIN_BYTES_PER_SECOND / 20, MUCH, _ -> true))
                .isEqualTo(GRACE + 1);
    }

    @Test
    void shouldKeepAPeerThatReadsFastEnough() {
        assertThat(secondsUntilTooSlow(ReadPace.MIN_BYTES_PER_SECOND, MUCH, _ -> true))
                .isEqualTo(LONG);
    }

    @Test
    void shouldKeepASlowPeerWhileNoOtherWaits() {
        assertThat(secondsUntilTooSlow(0, MUCH, _ -> false)).isEqualTo(LONG);
    }

    @Test
    void shouldKeepAPeerWithAShortQueue() {
        assertThat(secondsUntilTooSlow(0, ReadPace.LOW_BYTES, _ -> true)).isEqualTo(LONG);
    }

    /** Where some are cut others are answered for a moment, and then it is as it was. */
    @Test
    void shouldDropASlowPeerWhileOthersWaitIntermittently() {
        assertThat(secondsUntilTooSlow(ReadPace.MIN_BYTES_PER_SECOND / 20, MUCH, second -> second % 2 == 0))
                .isBetween(GRACE, 3 * GRACE);
    }

    private static int secondsUntilTooSlow(int bytesPerSecond, long queuedBytes, IntPredicate crowded) {
        ReadPace pace = new ReadPace(GRACE * SECOND, 0);
        return IntStream.rangeClosed(1, LONG)
                .filter(second -> pace.isTooSlow(
                        second * SECOND, crowded.test(second), (long) bytesPerSecond * second, queuedBytes))
                .findFirst()
                .orElse(LONG);
    }
}
