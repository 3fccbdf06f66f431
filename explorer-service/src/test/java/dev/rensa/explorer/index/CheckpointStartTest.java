package dev.rensa.explorer.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.Cafe;
import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index has two blocks. The node has deleted the café's payments, and offers the state after block 100. */
class CheckpointStartTest {

    private static final PublicKey ALICE = TestNetwork.ALICE.publicKey();
    private static final PublicKey BOB = TestNetwork.BOB.publicKey();

    private static final HoldTerms HOLD =
            new HoldTerms(ALICE, BOB, new Leg(Cafe.POINT.id(), Cafe.JUNE, 30), Leg.NONE, 1, 0, "");

    @TempDir
    private Path folder;

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong nanos = new AtomicLong();
    private final List<StateEntry> state = new ArrayList<>(List.of(
            new AccountState(ALICE, Amount.ofMon(900), 4),
            new AssetState(Cafe.POINT.id(), Cafe.POINT, BOB, 1_050, 400),
            new Lot(new LotKey(ALICE, Cafe.POINT.id(), Cafe.JUNE), 600),
            new Lot(new LotKey(BOB, Cafe.POINT.id(), Cafe.JANUARY), 50),
            OpenHold.of(HOLD)));
    private final FakeNode node = new FakeNode(1, TestChain.start().withEmpty(2)) {
        @Override
        public Optional<byte[]> statePage(long height, byte[] after) {
            return Optional.of(state.stream()
                    .filter(entry -> Arrays.compareUnsigned(entry.stateKey().toBytes(), after) > 0)
                    .findFirst()
                    .map(StateEntry::toBytes)
                    .orElse(new byte[0]));
        }
    };
    private volatile boolean withholds;
    private final FakeNode other = new FakeNode(2, node.chain()) {
        @Override
        public List<Block> blocksFrom(long height, int limit) {
            return withholds ? List.of() : super.blocksFrom(height, limit);
        }
    };
    private final TestWatch watch = new TestWatch(node, other);
    private TestDatabase database;
    private ChainIndexer indexer;

    TestDatabase database() {
        return TestDatabase.sqlite(folder.resolve("index.db"));
    }

    @BeforeEach
    void missSomeBlocks() {
        state.sort(Comparator.comparing(entry -> entry.stateKey().toBytes(), Arrays::compareUnsigned));
        database = database();
        start();
        TestChain chain = committing(node.chain());
        AssetOperation sale = new AssetOperation.Redeem(Cafe.POINT.id(), BOB, Cafe.JUNE, 10, "");
        chain = chain.withAt(
                chain.tip().header().timestampMillis() + 1,
                Cafe.signed(TestNetwork.GENESIS, TestNetwork.ALICE, 4, Amount.ofMon(1), sale));
        node.joinedAt(50).have(chain);
        other.joinedAt(50).have(chain);
    }

    @AfterEach
    void close() {
        executor.close();
    }

    @Test
    void shouldGoOnByItselfWithAWindowOnceAllNodesAnswer() {
        database.keepBlocks(Duration.ofDays(1));
        other.stop();
        start();
        assertStuck();

        other.restart();
        run();

        assertPresentFigures();
    }

    @Test
    void shouldKeepAWholeHistoryUntilItIsOrderedToGoOnAndCompleteItLater() {
        run();
        indexer.rebuild();
        run();
        assertStuck();

        indexer.rebuildEvenWithoutHistory();
        run();
        assertPresentFigures();

        other.joinedAt(0);
        withholds = true;
        run();
        assertPresentFigures();

        withholds = false;
        run();
        assertThat(database.queries().oldestHeight()).isZero();
    }

    @Test
    void shouldNotDeleteTheHistoryForARebuildThatWasRequestedBeforeTheGap() {
        TestChain later = node.chain();
        List.of(node, other).forEach(each -> each.joinedAt(1).have(later.upTo(2)));
        indexer.rebuildEvenWithoutHistory();
        run();

        List.of(node, other).forEach(each -> each.joinedAt(50).have(later));
        run();
        assertStuck();

        indexer.rebuildEvenWithoutHistory();
        run();
        assertPresentFigures();
    }

    @Test
    void shouldRefuseAStateThatTheChainDoesNotCommitTo() {
        state.removeIf(Lot.class::isInstance);
        run();

        indexer.rebuildEvenWithoutHistory();
        run();

        assertStuck();
    }

    private void assertStuck() {
        assertThat(indexer.progress().lacksHistory()).isTrue();
        assertThat(database.queries().cursor().orElseThrow().height()).isEqualTo(2);
    }

    private void assertPresentFigures() {
        long now = node.chain().tip().header().timestampMillis();
        assertThat(indexer.progress().state()).isEqualTo(IndexProgress.State.CURRENT);
        assertThat(indexer.progress().lacksHistory()).isFalse();
        assertThat(database.queries().oldestHeight()).isEqualTo(100);
        assertThat(database.queries().account(ALICE).orElseThrow())
                .extracting(IndexedAccount::balance, IndexedAccount::sentCount)
                .containsExactly(899L, 5L);
        assertThat(database.assets().balance(ALICE, Cafe.POINT, 100, now)).isEqualTo(600);
        assertThat(database.assets().balance(ALICE, Cafe.POINT, 201, now)).isEqualTo(590);
        assertThat(database.holds().trail(HOLD.id(), 1).open()).contains(HOLD);
        assertThat(database.count("holding"))
                .as("holders without the expired lot")
                .isEqualTo(1);
    }

    /** Grows a chain in February, up to block 200 with the root of the state. */
    private TestChain committing(TestChain start) {
        TestChain chain = start;
        while (chain.height() < 200) {
            chain = chain.withAt(Cafe.POINT.endMillis(Cafe.JANUARY) + chain.height());
        }
        Map<Integer, Hash> roots = new HashMap<>();
        state.stream()
                .collect(Collectors.groupingBy(entry -> entry.stateKey().bucket()))
                .forEach((bucket, entries) -> roots.put(bucket, new StateBucket(entries).root()));
        BlockHeader header =
                chain.tip().header().withStateRoot(BucketRoots.EMPTY.with(roots).stateRoot());
        List<Block> blocks = new ArrayList<>(chain.blocks());
        blocks.set(200, new Block(header, List.of()));
        return TestChain.of(blocks);
    }

    private void start() {
        indexer = new ChainIndexer(watch.directory(), database.store(), executor, nanos::get);
        run();
    }

    private void run() {
        watch.tick();
        for (int step = 0; step < 5; step++) {
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            indexer.step();
        }
    }
}
