package dev.rensa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.link.PeerLink;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RootsRequestTest {

    private final JoinStory story = new JoinStory();

    @Test
    void shouldAskNobodyWhileItChecksTheRoots() {
        story.come(0);
        story.come(1);
        story.answerTruly(story.request(0).isPresent() ? 0 : 1);

        story.pass(1);

        assertThat(story.state()).isEqualTo(SnapshotProgress.State.ROOTS);
        assertThat(story.request(0)).isEmpty();
        assertThat(story.request(1)).isEmpty();
    }

    @Test
    void shouldNotGiveUpWhileItChecksTheRoots() {
        story.come(0);
        story.pass(PeerLink.DELIVERY_PAUSE_MILLIS);
        story.answerTruly(0);

        story.pass(Duration.ofMinutes(2).toMillis());
        story.think();

        assertThat(story.state()).isEqualTo(SnapshotProgress.State.CHUNKS);
    }
}
