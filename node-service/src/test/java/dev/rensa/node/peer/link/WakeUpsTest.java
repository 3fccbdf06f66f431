package dev.rensa.node.peer.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class WakeUpsTest {

    private final List<Runnable> handed = new ArrayList<>();
    private final Executor thread = handed::add;
    private final List<String> done = new ArrayList<>();
    private final Runnable first = noting("first");
    private final Runnable second = noting("second");

    @Test
    void shouldWakeAThreadOnceForAllRequests() {
        WakeUps.together(() -> {
            WakeUps.request(thread, first);
            WakeUps.together(() -> WakeUps.request(thread, second));
            WakeUps.request(thread, first);
            assertThat(handed).isEmpty();
        });

        assertThat(handed).hasSize(1);
        handed.getFirst().run();
        assertThat(done).containsExactly("first", "second");
    }

    @Test
    void shouldHoldNothingBackAfterAFailure() {
        assertThatThrownBy(() -> WakeUps.together(() -> {
                    WakeUps.request(thread, first);
                    throw new IllegalStateException("a bug");
                }))
                .hasMessage("a bug");
        WakeUps.request(thread, second);

        assertThat(handed).hasSize(2);
    }

    private Runnable noting(String name) {
        return () -> done.add(name);
    }
}
