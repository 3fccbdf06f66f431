package dev.rensa.wallet.transfer.ledgerrestore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.block.Block;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node of a quorum network is below all blocks that the wallet has kept, and gets a block in every round. */
class ChainResetDetectorTest {

    private static final int FOLLOWED_HEIGHT = 100;
    private static final int SHORTER_HEIGHT = 10;
    private static final int ROUNDS = 50;

    private final FakeChain chain = FakeChain.quorum();
    private List<Block> followed;
    private WalletBench bench;

    /** A new wallet keeps only the first block and the tip. */
    @BeforeEach
    void goBack(@TempDir Path directory) {
        chain.mine(FOLLOWED_HEIGHT);
        followed = chain.blocks();
        bench = new WalletBench(TestDatabase.sqlite(directory), directory, chain, List.of(new FakeNode("a", chain)));
        bench.round();
        chain.moveClockTo(Instant.ofEpochMilli(chain.timeMillis()));
        chain.goBackTo(SHORTER_HEIGHT);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldFollowARestoredChainThatGetsNewBlocks() {
        for (int round = 0; round < ROUNDS; round++) {
            chain.mine();
            bench.round();
        }

        assertThat(bench.engine().tracker().height()).isEqualTo(chain.height());
    }

    @Test
    void shouldWaitForANodeThatGetsOldBlocks() {
        for (int round = 1; round <= ROUNDS; round++) {
            chain.recall(followed.subList(0, SHORTER_HEIGHT + round));
            bench.round();
        }

        assertThat(bench.engine().tracker().height()).isEqualTo(FOLLOWED_HEIGHT);
    }
}
