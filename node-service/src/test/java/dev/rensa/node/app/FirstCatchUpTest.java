package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.sync.SyncProgress;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class FirstCatchUpTest {

    private long nowMillis;
    private final FirstCatchUp catchUp = new FirstCatchUp(() -> nowMillis);

    @Test
    void shouldWaitForTheBlocksThatTheFirstPeerClaims() {
        assertThat(catchUp.isAwaited(false, 0, at(1, 1, 1))).as("alone").isFalse();
        assertThat(catchUp.isAwaited(true, 0, at(1, 1, 1))).as("just linked").isTrue();
        assertThat(catchUp.isAwaited(true, 1, at(1, 1, 3_301))).isTrue();
        assertThat(catchUp.isAwaited(true, 1, at(30, 30, 3_301))).isTrue();
        assertThat(catchUp.isAwaited(true, 1, at(3_301, 3_390, 3_400))).isFalse();
        assertThat(catchUp.isAwaited(true, 2, at(3_301, 3_390, 9_000)))
                .as("a later claim")
                .isFalse();
    }

    @Test
    void shouldWaitOnlyWhileSomethingArrives() {
        catchUp.isAwaited(true, 1, at(1, 1, 301));
        nowMillis += FirstCatchUp.MAX_STALL_MILLIS;
        assertThat(catchUp.isAwaited(true, 1, at(1, 2, 301))).isTrue();

        nowMillis += FirstCatchUp.MAX_STALL_MILLIS;

        assertThat(catchUp.isAwaited(true, 1, at(1, 2, 301))).isFalse();
    }

    @Test
    void shouldGiveUpAClaimThatWasNotProven() {
        assertThat(catchUp.isAwaited(true, 1, at(5, 5, 1_000_000))).isTrue();

        assertThat(catchUp.isAwaited(true, 1, at(5, 5, 5))).isFalse();
    }

    private static SyncProgress at(long height, long headers, long target) {
        return new SyncProgress(
                SyncProgress.State.HEADERS, height, headers, target, 0, OptionalLong.empty(), true, false);
    }
}
