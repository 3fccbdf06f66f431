package dev.rensa.node.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.InMemoryStorage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BallotTest {
    private final Ballot ballot = new Ballot(new InMemoryStorage());

    @Test
    void shouldPassEverySecondTurnThatFallsOnACheckpoint() {
        assertThat(LongStream.of(4, 4, 8, 8, 12, 16).mapToObj(slot -> ballot.passes(slot, true)))
                .containsExactly(false, false, true, true, false, true);
        assertThat(ballot.passes(20, false)).isFalse();
    }
}
