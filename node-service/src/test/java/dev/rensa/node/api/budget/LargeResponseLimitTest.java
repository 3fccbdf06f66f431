package dev.rensa.node.api.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which requests get a ticket for a large response, and which wait. */
class LargeResponseLimitTest {
    private final LargeResponseLimit responses = new LargeResponseLimit(2, 2);
    private final List<String> granted = new ArrayList<>();

    @Test
    void shouldGrantInTurnAsRoomComesFree() {
        LargeResponseLimit.Ticket first = ask("first");
        LargeResponseLimit.Ticket second = ask("second");
        LargeResponseLimit.Ticket third = ask("third");
        LargeResponseLimit.Ticket fourth = ask("fourth");
        assertThat(first.isGranted() && second.isGranted()).isTrue();
        assertThat(responses.isWaitedFor()).isTrue();
        assertThat(granted).isEmpty();

        second.release();
        second.release();
        assertThat(granted).containsExactly("third");
        first.release();

        assertThat(granted).containsExactly("third", "fourth");
        assertThat(third.isGranted() && fourth.isGranted()).isTrue();
        assertThat(responses.isWaitedFor()).isFalse();
    }

    @Test
    void shouldLetOnlySoManyWait() {
        List.of("first", "second", "third").forEach(this::ask);
        LargeResponseLimit.Ticket fourth = ask("fourth");
        assertThat(responses.ask(() -> granted.add("fifth"))).isEmpty();

        assertThat(fourth.giveUp()).isTrue();

        assertThat(responses.ask(() -> granted.add("fifth"))).isPresent();
    }

    @Test
    void shouldForgetACancelledRequest() {
        LargeResponseLimit.Ticket first = ask("first");
        ask("second");
        LargeResponseLimit.Ticket third = ask("third");
        assertThat(first.giveUp()).isFalse();
        assertThat(third.giveUp()).isTrue();

        first.release();
        third.release();

        assertThat(granted).isEmpty();
        assertThat(ask("fourth").isGranted()).isTrue();
        assertThat(ask("fifth").isGranted()).isFalse();
    }

    private LargeResponseLimit.Ticket ask(String name) {
        return responses.ask(() -> granted.add(name)).orElseThrow();
    }
}
