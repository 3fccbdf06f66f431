package dev.rensa.node.chain;

import static dev.rensa.node.chain.TestNetwork.account;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.PreparedBlock;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.money.Amount;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The short way of a block on top of the head. */
class NextBlockTest {

    private static final long NOW = TestNetwork.START_MILLIS + 100L * 24 * 3_600 * 1_000;
    private static final TestNetwork NETWORK = TestNetwork.ofAccounts(3, 5);

    private final ModelChain model = new ModelChain(NETWORK.genesis());
    private final FaultyStorage storage = new FaultyStorage(new InMemoryStorage());
    private final Chain chain = Chain.open(NETWORK.genesis(), storage, 100);

    @Test
    void shouldStoreABlockWithOneWriteAndOneSync() {
        long commits = storage.storedCommits();
        long syncs = storage.syncs();

        assertThat(chain.acceptBlock(paying(700), NOW)).isInstanceOf(BlockOutcome.Connected.class);

        assertThat(storage.storedCommits()).isEqualTo(commits + 1);
        assertThat(storage.syncs()).isEqualTo(syncs + 1);
    }

    /** Each execution reads the new recipient, because only stored entries are cached. */
    @Test
    void shouldNotExecuteATriedBlockAgain() {
        Block block = paying(700);
        tryOut(block);
        long reads = storage.stateReads();

        chain.acceptBlock(block, NOW);

        assertThat(storage.stateReads()).isEqualTo(reads);
        assertThat(chain.account(account(7)).balance()).isEqualTo(Amount.ofMon(700));
    }

    @Test
    void shouldApplyTheAcceptedBlockAndNotTheLastTriedOne() {
        Block first = paying(700);
        tryOut(first);
        tryOut(paying(5));

        chain.acceptBlock(first, NOW);

        assertThat(chain.account(account(7)).balance()).isEqualTo(Amount.ofMon(700));
        assertThat(Chain.open(NETWORK.genesis(), storage, 100).block(first.hash()))
                .contains(first);
    }

    @Test
    void shouldStoreTheSameRowsAsTheGeneralWay() {
        InMemoryStorage otherStorage = new InMemoryStorage();
        Chain other = Chain.open(NETWORK.genesis(), otherStorage, 100);
        List<Block> blocks = new ArrayList<>(List.of(paying(700)));
        blocks.addAll(model.mineMany(blocks.getFirst(), account(8), 11));

        for (Block block : blocks) {
            chain.acceptBlock(block, NOW);
            other.acceptHeaders(List.of(block.header()), NOW);
            other.acceptBlock(block, NOW);

            assertThat(rows(storage)).isEqualTo(rows(otherStorage));
            assertThat(chain.bestHeader()).isEqualTo(other.bestHeader());
            assertThat(chain.missingBodies(0, Long.MAX_VALUE)).isEmpty();
        }
    }

    private Block paying(long mon) {
        return model.mine(model.block0(), account(8), List.of(NETWORK.transfer(0, 0, account(7), mon, 30)));
    }

    private void tryOut(Block block) {
        assertThat(chain.prepare(block))
                .isInstanceOfSatisfying(
                        PreparedBlock.Valid.class,
                        valid -> assertThat(chain.tryOut(valid.checked(), NOW)).isEmpty());
    }

    private static List<String> rows(ChainStorage store) {
        List<String> rows = new ArrayList<>();
        HexFormat hex = HexFormat.of();
        for (Column column : Column.values()) {
            store.scan(
                    column,
                    new byte[0],
                    null,
                    (key, value) -> rows.add(column + " " + hex.formatHex(key) + " " + hex.formatHex(value)));
        }
        return rows;
    }
}
