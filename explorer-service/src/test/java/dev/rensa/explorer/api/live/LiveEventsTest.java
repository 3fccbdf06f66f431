package dev.rensa.explorer.api.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.event.SseMessage;
import io.smallrye.mutiny.subscription.Cancellable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LiveEventsTest {

    private final AtomicLong now = new AtomicLong(7);
    private final LiveEvents events = new LiveEvents(new ObjectMapper(), () -> Instant.ofEpochMilli(now.get()));
    private final List<SseMessage> heard = new ArrayList<>();

    @Test
    void shouldTellWhoListensAndKeepTypesApart() {
        listen(Set.of("block"), null);

        events.publish("tip", 1);
        events.publish("block", 2);
        now.addAndGet(15_000);
        events.keepAlive();

        assertThat(heard)
                .containsExactly(
                        new SseMessage("7-0", null, "{}"),
                        new SseMessage("7-2", "block", "2"),
                        new SseMessage("7-2", null, "{}"));
    }

    @Test
    void shouldFlashOnlyToThoseWhoNameTheKindAndKeepNothingOfIt() {
        listen(LiveEvents.USUAL_TYPES, null);
        events.flash("arrival", 1);
        assertThat(names()).isEmpty();

        listen(Set.of("arrival"), null);
        events.flash("arrival", 2);
        events.publish("block", 3);
        assertThat(names()).containsExactly("arrival 2", "block 3");

        heard.clear();
        listen(Set.of("arrival", "block"), "7-0");
        assertThat(names()).containsExactly("block 3");
    }

    @Test
    void shouldGiveAClientThatComesBackWhatItMissedOnce() {
        events.publish("block", 1);
        events.publish("block", 2);
        events.publish("tip", 3);

        listen(LiveEvents.USUAL_TYPES, "7-1");
        events.publish("block", 4);

        assertThat(names()).containsExactly("block 2", "tip 3", "block 4");
    }

    @Test
    void shouldEndAStreamAfterTwoMinutesWhereItCanBeResumed() {
        listen(LiveEvents.USUAL_TYPES, null);
        now.addAndGet(119_000);
        events.keepAlive();
        events.publish("block", 1);
        assertThat(events.clientCount()).isOne();

        now.addAndGet(1_000);
        events.keepAlive();
        events.publish("block", 2);

        assertThat(events.clientCount()).isZero();
        listen(LiveEvents.USUAL_TYPES, heard.getLast().id());
        assertThat(names()).containsExactly("block 1", "block 2");
    }

    @Test
    void shouldTellOfAGapWhereItCannotGoOn() {
        for (int i = 0; i < LiveEvents.MAX_KEPT + 5; i++) {
            events.publish("tip", i);
        }

        for (String id : List.of("7-4", "6-1", "7-99999999", "nonsense")) {
            heard.clear();
            listen(LiveEvents.USUAL_TYPES, id).cancel();
            assertThat(names()).as(id).containsExactly("gap {}");
        }
        heard.clear();
        listen(LiveEvents.USUAL_TYPES, "7-5").cancel();
        assertThat(names()).hasSize(LiveEvents.MAX_KEPT);
    }

    @Test
    void shouldForgetClientsThatLeaveAndBoundThoseThatStay() {
        listen(LiveEvents.USUAL_TYPES, null).cancel();
        assertThat(events.clientCount()).isZero();

        for (int i = 0; i < LiveEvents.MAX_CLIENTS; i++) {
            listen(LiveEvents.USUAL_TYPES, null);
        }
        assertThatThrownBy(() -> listen(LiveEvents.USUAL_TYPES, null)).isInstanceOf(ProblemException.class);
    }

    private Cancellable listen(Set<String> types, @Nullable String lastId) {
        return events.listen(types, lastId, () -> {}).subscribe().with(heard::add);
    }

    private List<String> names() {
        return heard.stream()
                .filter(event -> event.name() != null)
                .map(event -> Objects.requireNonNull(event.name()) + " " + event.text())
                .toList();
    }
}
