package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.block.Block;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunOfBlocksTest {

    private static final RunOfBlocks.Reader FIVE = new RunOfBlocks.Reader(run -> run.count() >= 5, () -> {});

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("http://node", chain);
    private final CanonicalChain canonical = new CanonicalChain(node, List.of());

    @BeforeEach
    void mine() {
        chain.mine(12);
    }

    @Test
    void shouldEndAtItsLimitAtTheLastHeightOrAtTheTip() {
        assertThat(FIVE.after(canonical, known(2), 12)).isEqualTo(blocks(3, 7));
        assertThat(FIVE.after(canonical, known(7), 9)).isEqualTo(blocks(8, 9));
        assertThat(FIVE.from(canonical, 11, 99)).isEqualTo(blocks(11, 12));
        assertThat(FIVE.firstOf(blocks(3, 12))).isEqualTo(blocks(3, 7));
        assertThat(FIVE.firstOf(blocks(3, 4))).isEqualTo(blocks(3, 4));
    }

    @Test
    void shouldReadNothingAboveAnAbandonedBlock() {
        FollowedBlock abandoned = known(11);
        chain.reorganise(3);

        assertThat(FIVE.after(canonical, abandoned, 13)).isEmpty();
    }

    @Test
    void shouldNotMixTwoBranches() {
        List<Block> first = blocks(9, 9);
        AtomicInteger asked = new AtomicInteger();
        RunOfBlocks.Reader interrupted = new RunOfBlocks.Reader(_ -> false, () -> {
            if (asked.incrementAndGet() == 2) {
                chain.reorganise(6);
            }
        });

        assertThat(interrupted.from(canonical, 9, 12)).isEqualTo(first);
    }

    @Test
    void shouldGiveTheBlocksBelowAGapBeforeItReportsTheGap() {
        FakeChain behind = new FakeChain(chain.genesis());
        behind.recall(blocks(0, 3));
        node.joinFromSnapshot();
        chain.mine(2);
        CanonicalChain helped = new CanonicalChain(node, List.of(new FakeNode("http://behind", behind)));

        assertThat(FIVE.from(helped, 1, 14)).isEqualTo(blocks(1, 3));
        assertThatThrownBy(() -> FIVE.from(helped, 4, 14)).isInstanceOf(UnknownHistoryException.class);
        assertThat(FIVE.from(helped, helped.firstReadable(4, 14), 14)).isEqualTo(blocks(13, 14));
    }

    private FollowedBlock known(long height) {
        return new FollowedBlock(height, chain.block(height).orElseThrow().hash());
    }

    private List<Block> blocks(int first, int last) {
        return chain.blocks().subList(first, last + 1);
    }
}
