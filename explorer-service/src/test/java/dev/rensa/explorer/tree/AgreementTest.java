package dev.rensa.explorer.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.fixture.FakeNode;
import dev.rensa.explorer.fixture.TestChain;
import dev.rensa.explorer.fixture.TestNetwork;
import dev.rensa.explorer.fixture.TestWatch;
import dev.rensa.explorer.fixture.VotingNetwork;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.explorer.tree.Agreement.Branch;
import dev.rensa.explorer.tree.Agreement.Follower;
import dev.rensa.explorer.tree.Agreement.State;
import dev.rensa.fixture.FalseAnswers;
import dev.rensa.service.node.ProofSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgreementTest {

    private static final TestChain TRUNK = TestChain.start().withEmpty(10);
    private static final TestChain LONG = TRUNK.withEmpty(3);
    private static final TestChain OTHER = TRUNK.withEmpty(2, TestNetwork.BOB.publicKey());

    @Test
    void shouldFindWhereASplitBeganThatIsLongerThanTheTree() {
        TestChain left = TRUNK.withEmpty(600);
        TestChain right = TRUNK.withEmpty(250, TestNetwork.BOB.publicKey());
        FakeNode minority = new FakeNode(2, right);
        TestWatch watch =
                new TestWatch(new FakeNode(1, left), minority, new FakeNode(3, right.upTo(right.height() - 1)));

        Agreement agreement = watch.tick().tree().agreement();

        assertThat(agreement.state()).isEqualTo(State.SPLIT);
        assertThat(agreement.lastCommon()).isNotNull();
        assertThat(agreement.lastCommon().hash()).isEqualTo(TRUNK.tip().hash());
        assertThat(agreement.lastCommon().work()).isEqualTo(TRUNK.work());
        assertThat(agreement.depth()).isEqualTo(600);
        assertThat(agreement.branches()).hasSize(2);

        assertThat(agreement.branches().getLast().nodes()).hasSize(2);

        minority.have(left.upTo(300));
        for (int second = 0; second < 11; second++) {
            watch.tick();
        }
        assertThat(watch.tree().agreement().branches().getLast().nodes()).hasSize(1);
        assertThat(watch.tree()
                        .agreement()
                        .branches()
                        .getFirst()
                        .nodes()
                        .getLast()
                        .behind())
                .isEqualTo(left.height() - 300);
    }

    @Test
    void shouldFindADeepForkBetweenNodesThatJoinedFromSnapshots() {
        TestChain left = TRUNK.withEmpty(600);
        TestChain right = TRUNK.withEmpty(500, TestNetwork.BOB.publicKey());

        Agreement agreement = judge(new FakeNode(1, left).joinedAt(500), new FakeNode(2, right).joinedAt(480));

        assertThat(agreement.state()).isEqualTo(State.SPLIT);
        assertThat(agreement.lastCommon()).isEqualTo(TRUNK.head());
        assertThat(agreement.depth()).isEqualTo(600);
    }

    @ParameterizedTest(name = "the tree lacks the block {0} below the best tip")
    @ValueSource(ints = {0, 1})
    void shouldSeeNoSplitWhileTheTreeLacksANewBlock(int below) {
        TestChain best = TRUNK.withEmpty(3);

        assertThat(stateWithout(best.height() - below, new FakeNode(1, best), new FakeNode(2, TRUNK)))
                .isEqualTo(State.LAGGING);
    }

    @Test
    void shouldSeeASplitBesideABestTipThatNobodyServes() {
        TestChain best = TRUNK.withEmpty(9);

        assertThat(stateWithout(
                        best.height(),
                        new FakeNode(1, best),
                        new FakeNode(2, TRUNK.withEmpty(3)),
                        new FakeNode(3, OTHER)))
                .isEqualTo(State.SPLIT);
    }

    @Test
    void shouldSeeASplitInTwoTipsOfOneHeightThatAreNotFetchedYet() {
        assertThat(stateWithout(OTHER.height(), new FakeNode(1, TRUNK.withEmpty(2)), new FakeNode(2, OTHER)))
                .isEqualTo(State.SPLIT);
    }

    @Test
    void shouldSeeASplitInATipThatIsNotFetchedYetBesideAKnownBlock() {
        TestWatch watch = new TestWatch(new FakeNode(1, LONG), new FakeNode(2, OTHER), new FakeNode(3, OTHER)).tick();
        TreeSnapshot onlyLong =
                new TestWatch(new FakeNode(1, LONG)).tick().tree().snapshot();

        Agreement agreement = AgreementJudge.judge(watch.directory().views(), onlyLong, _ -> Optional.empty());

        assertThat(agreement.state()).isEqualTo(State.SPLIT);
        assertThat(agreement.branches())
                .extracting(branch -> branch.nodes().size())
                .containsExactly(1, 2);
    }

    @ParameterizedTest(
            name = "a validator lacks a block of 10 ms later, and the tree lacks the block {0} above it: {1}")
    @CsvSource({"0, ONE", "1, LAGGING"})
    void shouldExcuseAValidatorOnlyForABlockThatHasJustAppeared(int above, State state) {
        TestChain behind = VotingNetwork.CHAIN;
        TestChain best = behind.withAt(behind.tip().header().timestampMillis() + 10);

        assertThat(stateWithout(
                        best.height() + above,
                        new FakeNode(1, best, VotingNetwork.GENESIS),
                        new FakeNode(2, behind, VotingNetwork.GENESIS)))
                .isEqualTo(state);
    }

    public interface WatchedNode extends ObservedNode, ProofSource {}

    @Test
    void shouldKeepASplitWhileANewTipIsFetched() {
        FakeNode growing = new FakeNode(1, TRUNK.withEmpty(3));
        AtomicReference<Runnable> duringARequest = new AtomicReference<>(() -> {});
        TestWatch watch = new TestWatch(Stream.of(growing, new FakeNode(2, OTHER))
                .map(node -> FalseAnswers.of(WatchedNode.class, node, (call, answer) -> {
                    if (call.equals("blocksFrom") || call.equals("block")) {
                        duringARequest.get().run();
                    }
                    return answer;
                }))
                .toList());
        watch.tick();
        List<State> states = new ArrayList<>();
        duringARequest.set(() -> states.add(watch.tree().agreement().state()));

        growing.have(TRUNK.withEmpty(4));
        watch.tick();

        assertThat(states).containsOnly(State.SPLIT);
    }

    /** Judges the nodes on a tree that lacks the blocks of one height. */
    private static State stateWithout(long height, FakeNode... nodes) {
        TestWatch watch = new TestWatch(nodes).tick();
        TreeSnapshot whole = watch.tree().snapshot();
        List<TreeBlock> fetched = whole.blocks().stream()
                .filter(block -> block.height() != height)
                .toList();
        TreeSnapshot tree = new TreeSnapshot(fetched, whole.lowestHeight());
        return AgreementJudge.judge(watch.directory().views(), tree, _ -> Optional.empty())
                .state();
    }

    @Test
    void shouldSayThatNodesWithOneTipAgree() {
        Agreement agreement = judge(new FakeNode(1, LONG), new FakeNode(2, LONG));

        assertThat(agreement.state()).isEqualTo(State.ONE);
        assertThat(agreement.depth()).isZero();
        assertThat(agreement.lastCommon()).isNotNull();
        assertThat(agreement.lastCommon().hash()).isEqualTo(LONG.tip().hash());
    }

    @Test
    void shouldCallANodeThatOnlyMissesBlocksLagging() {
        FakeNode ahead = new FakeNode(1, LONG);
        FakeNode behind = new FakeNode(2, TRUNK);

        Agreement agreement = judge(ahead, behind);

        assertThat(agreement.state()).isEqualTo(State.LAGGING);
        assertThat(agreement.depth()).isEqualTo(3);
        assertThat(agreement.branches())
                .containsExactly(new Branch(
                        LONG.head(),
                        List.of(new Follower(ahead.key(), "node-1", 0), new Follower(behind.key(), "node-2", 3))));
    }

    @Test
    void shouldLetANodeOfAFastQuorumNetworkLackTheBlocksOfTheLastSecond() {
        TestChain start = TestChain.start(VotingNetwork.GENESIS);
        FakeNode ahead = new FakeNode(1, start, VotingNetwork.GENESIS);
        FakeNode behind = new FakeNode(2, start, VotingNetwork.GENESIS);
        TestWatch watch = new TestWatch(ahead, behind);
        TestChain fast = start;
        for (int block = 1; block <= 20; block++) {
            fast = fast.withAt(TestNetwork.START_MILLIS + block * 100L);
        }

        ahead.have(fast.upTo(5));
        behind.have(fast.upTo(2));
        Agreement passing = watch.tick().tree().agreement();
        Agreement stuck = watch.tick().tree().agreement();
        ahead.have(fast);
        behind.have(fast.upTo(8));
        Agreement slow = watch.tick().tree().agreement();

        assertThat(passing.state()).isEqualTo(State.ONE);
        assertThat(passing.branches().getFirst().nodes()).allMatch(node -> node.behind() == 0);
        assertThat(stuck.state()).isEqualTo(State.LAGGING);
        assertThat(slow.state()).isEqualTo(State.LAGGING);
        assertThat(slow.branches().getFirst().nodes().getLast().behind()).isEqualTo(12);
    }

    @Test
    void shouldSayWhereChainsThatExcludeEachOtherPart() {
        Agreement agreement = judge(new FakeNode(1, LONG), new FakeNode(2, OTHER), new FakeNode(3, LONG));

        assertThat(agreement.state()).isEqualTo(State.SPLIT);
        assertThat(agreement.lastCommon()).isNotNull();
        assertThat(agreement.lastCommon().hash()).isEqualTo(TRUNK.tip().hash());
        assertThat(agreement.depth()).isEqualTo(3);
        assertThat(agreement.branches().stream().map(branch -> branch.nodes().size()))
                .containsExactly(2, 1);
    }

    @Test
    void shouldPreferWorkToHeight() {
        TestChain heavy = TRUNK.with(TestNetwork.BOB.publicKey(), TestNetwork.HARD);

        TestWatch watch = new TestWatch(new FakeNode(1, TRUNK.withEmpty(2)), new FakeNode(2, heavy));

        assertThat(watch.tree().agreement().branches().getFirst().tip()).isEqualTo(heavy.head());
        assertThat(watch.directory().bestHead()).contains(heavy.head());
    }

    @Test
    void shouldKeepTheTimeAtWhichAStateBegan() {
        FakeNode one = new FakeNode(1, LONG);
        FakeNode other = new FakeNode(2, OTHER);
        TestWatch watch = new TestWatch(one, other);
        long splitSince = watch.tree().agreement().sinceMillis();

        one.have(LONG.withEmpty(1));
        Agreement still = watch.tick().tick().tree().agreement();
        other.have(one.chain());
        Agreement healed = watch.tick().tree().agreement();

        assertThat(still.state()).isEqualTo(State.SPLIT);
        assertThat(still.sinceMillis()).isEqualTo(splitSince);
        assertThat(healed.state()).isEqualTo(State.ONE);
        assertThat(healed.sinceMillis()).isEqualTo(watch.now());
    }

    @Test
    void shouldNotCountANodeThatCannotBeReached() {
        FakeNode lost = new FakeNode(2, OTHER);
        TestWatch watch = new TestWatch(new FakeNode(1, LONG), lost);

        lost.stop();
        Agreement agreement = watch.tick().tree().agreement();

        assertThat(agreement.state()).isEqualTo(State.ONE);
    }

    @Test
    void shouldSayThatNobodyCanBeReached() {
        FakeNode lost = new FakeNode(1, LONG);
        lost.stop();

        assertThat(judge(lost).state()).isEqualTo(State.NONE);
    }

    @Test
    void shouldFindTheForkOfTwoBranchesThatFillTheTree() {
        TestChain ours = TRUNK.withEmpty(250);
        TestChain theirs = TRUNK.withEmpty(249, TestNetwork.BOB.publicKey());

        Agreement agreement = judge(new FakeNode(1, ours), new FakeNode(2, theirs));

        assertThat(agreement.state()).isEqualTo(State.SPLIT);
        assertThat(agreement.lastCommon()).isNotNull();
        assertThat(agreement.lastCommon().hash()).isEqualTo(TRUNK.tip().hash());
        assertThat(agreement.depth()).isEqualTo(250);
    }

    private static Agreement judge(FakeNode... nodes) {
        return new TestWatch(nodes).tree().agreement();
    }
}
