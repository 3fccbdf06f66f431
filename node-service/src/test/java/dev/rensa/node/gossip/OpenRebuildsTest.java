package dev.rensa.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.work.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OpenRebuildsTest {

    private final List<Runnable> timers = new ArrayList<>();
    private final Timers clock = (millis, task) -> {
        // No story lasts a minute.
        if (millis < 60_000) {
            timers.add(task);
        }
        return () -> {};
    };
    private final OpenRebuilds rebuilds =
            new OpenRebuilds(clock, () -> 1_000, new BurstPatience(clock, () -> true)::mayWaitLonger);
    private int requests;

    @Test
    void shouldNotLetAValidatorThatTricklesHoldUpAProposal() {
        addBlockThatLacks(100, false);
        assertThat(requests).isZero();

        timers.getFirst().run();

        assertThat(requests).isOne();
    }

    @Test
    void shouldLetAFinalBlockWaitUntilThePatienceIsUsedUp() {
        addBlockThatLacks(100, true);
        timers.removeFirst().run();
        assertThat(requests).isZero();

        for (int step = 0; step < 100 && !timers.isEmpty(); step++) {
            timers.removeFirst().run();
        }

        assertThat(requests).isOne();
    }

    @Test
    void shouldRequestAtOnceIfItLacksFewOrFarMoreThanAreComing() {
        addBlockThatLacks(OpenRebuilds.FEW, true);
        addBlockThatLacks(3_000, true);

        assertThat(requests).isEqualTo(2);
    }

    private void addBlockThatLacks(int count, boolean isFinal) {
        BlockHeader header =
                new BlockHeader(1, BlockHash.ZERO, Hash.ZERO, Hash.ZERO, 0, QuorumRules.TARGET, PublicKey.ZERO, 0);
        var compact = new Message.CompactBlock(
                header, Work.ZERO, 0, ShortIds.of(LongStream.range(0, count).toArray()), List.of());
        rebuilds.add(new Rebuild(compact, header.hash(), 1), isFinal, () -> requests++, () -> {});
    }
}
