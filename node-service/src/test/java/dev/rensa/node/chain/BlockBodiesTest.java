package dev.rensa.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.work.Work;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BlockBodiesTest {

    @Test
    void shouldNotKeepHoursOfSmallBlocksInMemory() {
        // The storage is empty, so only the cache can find a block.
        BlockBodies bodies = new BlockBodies(new InMemoryStorage());
        Block first = DevelopmentGenesis.get().block0();
        List<Block> blocks = LongStream.range(0, 5_000)
                .mapToObj(nonce -> first.withHeader(first.header().withNonce(nonce)))
                .toList();

        blocks.forEach(bodies::remember);

        assertThat(bodies.find(recordOf(blocks.getFirst()))).isNull();
        assertThat(bodies.find(recordOf(blocks.getLast()))).isSameAs(blocks.getLast());
    }

    private static HeaderRecord recordOf(Block block) {
        return new HeaderRecord(new BlockEntry(block.hash(), block.header(), Work.ZERO, BlockState.CONNECTED), 0, true);
    }
}
