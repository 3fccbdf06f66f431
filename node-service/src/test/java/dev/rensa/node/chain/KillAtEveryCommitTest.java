package dev.rensa.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.InMemoryStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KillAtEveryCommitTest {
    private static final int BLOCKS = 30;

    @Test
    void shouldComeBackToTheOldTipOrTheNew() {
        long seed = Seed.print("KillAtEveryCommitTest");

        int kills = new KillStory(seed, BLOCKS).surviveKillsAtEveryCommit(InMemoryStorage::new);

        // A block on the best tip has one commit, and any other has more.
        assertThat(kills).isGreaterThan(BLOCKS);
    }
}
