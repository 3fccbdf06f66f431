package dev.rensa.explorer.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.FakeVotes;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.fixture.FalseAnswers;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView.EvidenceView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.ProofSource;
import dev.rensa.service.proof.UnprovenException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The explorer watches an honest node and one that changes its answers. The chain has coins and assets. */
@Tag("simulation")
class LiarBesideIndexTest {

    private static final TestChain CHAIN = VotingNetwork.CHAIN;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final FakeNode disguised = new FakeNode(1, CHAIN, VotingNetwork.GENESIS);
    private final FakeNode honest = new FakeNode(2, CHAIN, VotingNetwork.GENESIS);

    public interface WatchedNode extends ObservedNode, ProofSource {}

    @RepeatedTest(5)
    void shouldIndexOnlyTrueBlocksWhateverFieldIsChanged(RepetitionInfo repetition, @TempDir Path folder) {
        random.setSeed(seed + repetition.getCurrentRepetition());
        honest.have(CHAIN.upTo(0));
        disguised.have(CHAIN.upTo(0));
        TestWatch watch = watch((call, answer) ->
                call.equals("blocksFrom") || random.nextInt(4) == 0 ? FalseAnswers.changed(answer, random) : answer);
        TestDatabase database = TestDatabase.sqlite(folder.resolve("index.db"));
        IndexStore store = database.store();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            ChainIndexer indexer = new ChainIndexer(watch.directory(), store, executor, System::nanoTime);
            for (long height = 1; height <= CHAIN.height(); height++) {
                for (FakeNode next : List.of(disguised, disguised, honest)) {
                    next.have(CHAIN.upTo(height));
                    watch.after(Duration.ofMinutes(1));
                    indexer.step();

                    IndexCursor cursor = store.cursor().orElseThrow();
                    assertThat(cursor.hash())
                            .as("seed %d", seed)
                            .isEqualTo(CHAIN.at(cursor.height()).hash());
                }
            }
            for (int step = 0; step < 20; step++) {
                watch.tick();
                indexer.step();
            }
        }

        assertThat(CHAIN.blocks())
                .flatMap(Block::transactions)
                .as("seed %d", seed)
                .allMatch(each -> database.queries().transaction(each.id()).isPresent());
    }

    @Test
    void shouldKeepItsBlocksIfANodeGoesBackDuringAStep(@TempDir Path folder) {
        long indexed = CHAIN.height() - 1;
        List.of(honest, disguised).forEach(node -> node.have(CHAIN.upTo(indexed)));
        AtomicReference<Optional<TestWatch>> polled = new AtomicReference<>(Optional.empty());
        TestWatch watch = watch((call, answer) -> {
            if (!call.equals("blocksFrom") || polled.get().isEmpty()) {
                return answer;
            }
            if (disguised.chain().height() == 0) {
                return List.of(CHAIN.at(1));
            }
            disguised.have(CHAIN.upTo(0));
            polled.get().orElseThrow().tick();
            return List.of();
        });
        IndexStore store = TestDatabase.sqlite(folder.resolve("index.db")).store();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            ChainIndexer indexer = new ChainIndexer(watch.directory(), store, executor, System::nanoTime);
            CHAIN.blocks().forEach(_ -> indexer.step());
            first(watch).hashAt(1);
            disguised.have(CHAIN);
            polled.set(Optional.of(watch.tick()));

            indexer.step();
        }

        assertThat(store.cursor().orElseThrow().height()).isEqualTo(indexed);
    }

    @Test
    void shouldAccuseOnlyWithUnchangedEvidenceAndNameTheNodeThatChangesIt() {
        EvidenceView signed = new FakeVotes(VotingNetwork.GENESIS).contradiction(4, 77);
        TestWatch watch = watch((_, answer) -> answer);
        ObservedNode node = first(watch);
        disguised.withEvidence(signed);
        assertThat(node.validators().orElseThrow().evidence()).containsExactly(signed);
        EvidenceView twice = new EvidenceView(
                signed.validator(), 77, Collections.nCopies(2, signed.votes().getFirst()));

        for (int i = 0; i < 200; i++) {
            watch.after(Duration.ofMinutes(1));
            disguised.withEvidence(i == 0 ? twice : (EvidenceView) FalseAnswers.changed(signed, random));
            assertThatThrownBy(node::validators, "seed %d", seed).isInstanceOf(UnprovenException.class);
        }

        assertThat(watch.tick().directory().reachable()).map(NodeView::name).containsExactly("node-2");
        assertThat(watch.directory().views().getFirst().trouble()).contains("fails the proof", "accuses");
    }

    @Test
    void shouldNotShowATransactionAsFinalThatItsBlockLacks() {
        Transaction invented = TestNetwork.transfer(TestNetwork.BOB, 0, TestNetwork.MINER, 500, "");
        TransactionView claim =
                TransactionView.ofMined(invented, "rns", CHAIN.at(2).hash(), 2, 0, 1, true);

        ObservedNode node = first(watch((call, answer) -> call.equals("transaction") ? Optional.of(claim) : answer));

        assertThat(node.transaction(invented.id())).isEmpty();
        assertThat(node.transaction(VotingNetwork.PAYMENT.id()).orElseThrow().memo())
                .isEqualTo(VotingNetwork.MEMO);
    }

    @Test
    void shouldNotLetANodeHideAnotherOneByClaimingItsKey() {
        StatusView stale = new FakeNode(2, CHAIN.upTo(1), VotingNetwork.GENESIS).status();

        TestWatch watch = watch((call, answer) -> call.equals("status") ? stale : answer);

        assertThat(watch.after(Duration.ofMinutes(1)).directory().bestHead()).contains(CHAIN.head());
    }

    @Test
    void shouldAskTheOwnNodeFirstAlthoughAnotherIsABlockAhead() {
        honest.have(CHAIN.upTo(CHAIN.height() - 1));

        assertThat(new TestWatch(honest, disguised).directory().ownFirst())
                .map(NodeView::name)
                .containsExactly("node-2", "node-1");
    }

    @ParameterizedTest(name = "with 50 more blocks, {0} ms apart, {1} is asked first")
    @CsvSource({"40, node-2", "41, node-1"})
    void shouldMeasureTheLagOfTheOwnNodeInTimeWhereBlocksAreFast(long spacingMillis, String first) {
        TestChain longer = CHAIN;
        for (int block = 0; block < 50; block++) {
            longer = longer.withAt(longer.tip().header().timestampMillis() + spacingMillis);
        }
        disguised.have(longer);

        assertThat(new TestWatch(honest, disguised).directory().ownFirst())
                .map(NodeView::name)
                .startsWith(first);
    }

    private static ObservedNode first(TestWatch watch) {
        return watch.directory().client(watch.directory().views().getFirst()).orElseThrow();
    }

    private TestWatch watch(BiFunction<String, Object, Object> lie) {
        return new TestWatch(List.of(
                FalseAnswers.of(WatchedNode.class, disguised, lie),
                FalseAnswers.of(WatchedNode.class, honest, (_, answer) -> answer)));
    }
}
