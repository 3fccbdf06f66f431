package dev.rensa.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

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
    private final OpenRebuilds rebuilds = new OpenRebuilds(
            (_, task) -> {
                timers.add(task);
                return () -> {};
            },
            () -> 1_000);
    private int requests;

    @Test
    void shouldWaitOnlyOnceForTransactionsThatNeverCome() {
        addBlockThatLacks(100);
        assertThat(requests).isZero();

        timers.getFirst().run();
        addBlockThatLacks(100);

        assertThat(requests).isEqualTo(2);
    }

    @Test
    void shouldRequestAtOnceIfItLacksFewOrFarMoreThanAreComing() {
        addBlockThatLacks(OpenRebuilds.FEW);
        addBlockThatLacks(3_000);

        assertThat(requests).isEqualTo(2);
    }

    private void addBlockThatLacks(int count) {
        BlockHeader header =
                new BlockHeader(1, BlockHash.ZERO, Hash.ZERO, Hash.ZERO, 0, QuorumRules.TARGET, PublicKey.ZERO, 0);
        var compact = new Message.CompactBlock(
                header, Work.ZERO, 0, ShortIds.of(LongStream.range(0, count).toArray()), List.of());
        rebuilds.add(new Rebuild(compact, header.hash(), 1), () -> requests++, () -> {});
    }
}
