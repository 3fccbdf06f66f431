package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Vote;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a validator may vote after a start, with or without its history. */
class VotingPermitTest {
    private static final PrivateKey NEWCOMER = Money.key(4_711);
    private static final byte[] VOTER_KEY = "quorum-voter".getBytes(StandardCharsets.US_ASCII);

    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;
    private final long slot = node.slot();

    @Test
    void shouldNotTakeTheNetworkForANewOneUntilAllOthersSaySo() {
        loseVolume();

        scene.others.subList(0, 2).forEach(other -> scene.tell(other, ConsensusMessages.answer(0, 1)));
        assertThat(scene.isVoting()).isFalse();
        scene.tell(scene.others.getLast(), ConsensusMessages.answer(20, 1));
        assertThat(scene.isVoting()).isFalse();
        scene.tell(scene.others.getLast(), ConsensusMessages.answer(0, 2));
        assertThat(scene.isVoting()).isFalse();

        scene.tell(scene.others.getLast(), ConsensusMessages.answer(0, 1));
        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldBeginANewNetworkWithAQuorumAndAdmitTheLastValidatorLater() {
        World world = World.ofValidators(1, 4).asNewNetwork();
        world.network().mesh().start();
        world.addNodes(3).transferEvery(500).awaitFinalBlocks(2);

        SimulatedNode late = world.addNode(Mischief.NONE);

        world.await("the last one votes", late::isDoingItsPart);
        world.checkRecovery();
        world.audit().check(world.honest());
    }

    @Test
    void shouldBeginANewNetworkAgainstAClaimButOnlyWithAQuorumAndAfterAWaitForProof() {
        scene.world.asNewNetwork();
        loseVolume();
        scene.tell(scene.peer, ConsensusMessages.answer(0, 1));
        scene.tell(scene.others.getLast(), ConsensusMessages.answer(20, 21));
        scene.world.runFor(11_000);
        assertThat(scene.isVoting()).isFalse();

        scene.tell(scene.others.get(1), ConsensusMessages.answer(0, 1));
        scene.world.runFor(9_000);
        assertThat(scene.isVoting()).isFalse();

        scene.world.runFor(2_000);
        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldNotBeginASecondLedgerAfterAReinstallationButJoinTheFirst() {
        scene.world.asNewNetwork(false);
        loseVolume();
        scene.others.forEach(other -> scene.tell(other, ConsensusMessages.answer(0, 1)));
        scene.world.runFor(11_000);
        assertThat(scene.isVoting()).isFalse();

        scene.announce(scene.block(1_000, List.of()));
        scene.others.forEach(other -> scene.tell(other, ConsensusMessages.answer(1, node.slot())));
        skip();
        skip();
        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldNotBeginANewNetworkAfterItsFirstSlotOrAfterALostVote() {
        scene.world.asNewNetwork();
        loseVolume();
        skip();
        answerAllButOne(0, 1);
        scene.world.runFor(11_000);
        skip();
        skip();
        assertThat(scene.isVoting()).isFalse();

        loseVolume();
        Vote lost =
                Vote.sign(scene.statement(1, SKIP, BlockHash.ZERO), node.chain().networkHash(), SimulatedNode.keyOf(0));
        scene.tell(scene.peer, ConsensusMessages.votes(lost));
        answerAllButOne(0, 1);
        scene.world.runFor(11_000);
        assertThat(scene.isVoting()).isFalse();
    }

    /** The validator has run for 20 s. Under rules 1, a block may have got its votes ten minutes before its time. */
    @ParameterizedTest
    @CsvSource({"2,155,false", "2,165,true", "2,185,false", "1,695,false", "1,705,true"})
    void shouldDoWithoutOneAnswerAfterABlockThatIsNewerThanItsStart(int rules, long aheadSeconds, boolean votes) {
        LoneValidator lone = new LoneValidator(rules);
        lone.node.loseDisk();
        lone.node.start();
        lone.world.runFor(20_000);

        lone.announce(lone.block(1_000 * aheadSeconds, List.of()));
        lone.others.subList(0, 2).forEach(other -> lone.tell(other, ConsensusMessages.answer(1, lone.node.slot())));
        lone.decide(lone.node.slot(), SKIP, BlockHash.ZERO);
        lone.decide(lone.node.slot(), SKIP, BlockHash.ZERO);

        assertThat(lone.isVoting()).isEqualTo(votes);
    }

    @Test
    void shouldNotTakeBlock0ForAFreshOne() {
        loseVolume();
        // Block 0 is then twelve minutes ahead of a moment of this run.
        node.setClock(-790_000);
        scene.world.runFor(20_000);

        answerAllButOne(0, 1);

        assertThat(scene.isVoting()).isFalse();
    }

    @Test
    void shouldReturnAlthoughAValidatorVotesAndClaimsToBeAhead() {
        World world = World.ofValidators(1, 4, RulesVersion.ASSETS);
        world.network().mesh().start();
        world.addNodes(4).transferEvery(5_000).awaitFinalBlocks(2);
        SimulatedNode liar = world.nodes().getFirst();
        SimulatedNode returning = world.nodes().getLast();
        world.network()
                .use((message, from, _) -> from == liar && ConsensusMessages.isPosition(message)
                        ? List.of(ConsensusMessages.moved(message, 1_000, 1_000))
                        : List.of(message));

        returning.loseDisk();
        returning.start();
        world.runFor(170_000);
        assertThat(returning.isDoingItsPart()).isFalse();
        world.await("it votes", returning::isDoingItsPart);
        liar.kill();

        world.awaitFinalBlocks(2);
        world.checkRecovery();
        world.audit().check(world.honest());
    }

    @Test
    void shouldVoteAgainTwoSlotsAfterItHasCaughtUp() {
        loseVolume();
        skip();
        scene.answerAll();
        Block block = scene.block();
        long first = node.slot();

        scene.tell(scene.peer, ScriptedValidator.whole(block));
        scene.decide(first, NOTARIZE, block.hash());
        assertThat(scene.isVoting()).isFalse();
        skip();

        assertThat(scene.isVoting()).isTrue();
        assertThat(scene.hasVoted(first, FINALIZE, block.hash())).isFalse();
    }

    /** A block from the slot of the answers may have been final at the loss, and one from the next slot cannot. */
    @ParameterizedTest
    @CsvSource({"0,false,false", "0,true,false", "1,false,true", "1,true,true"})
    void shouldAskAgainIfTheEpochMayHaveEndedBeforeTheLoss(int blocksAfterAnswers, boolean restarts, boolean votes) {
        scene.announce(scene.ballot(slot, NEWCOMER.publicKey(), false));
        Block first = node.chain().block(node.chain().head().hash()).orElseThrow();
        loseVolume();
        scene.announce(first);
        Block second = scene.ballot(slot + 1, NEWCOMER.publicKey(), false);
        if (blocksAfterAnswers == 0) {
            scene.announce(second);
        }
        scene.answerAll();
        scene.announce(second);

        scene.announce(scene.ballot(slot + 2, NEWCOMER.publicKey(), true));
        scene.others.add(new ScriptedValidator(scene.world, NEWCOMER));
        if (restarts) {
            node.kill();
            node.start();
        }
        assertThat(node.epoch().epoch()).isEqualTo(1);

        // Neither the bound nor the answers of the old epoch count for the new one.
        skip();
        skip();
        assertThat(scene.isVoting()).isEqualTo(votes && !restarts);
        scene.answerAll();
        assertThat(scene.isVoting()).isEqualTo(votes);
        skip();
        skip();
        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldKeepItsPermitAcrossARestart() {
        loseVolume();
        skip();
        scene.answerAll();
        skip();

        scene.restartAfterPowerFailure();
        scene.decide(1, SKIP, BlockHash.ZERO);
        scene.decide(2, SKIP, BlockHash.ZERO);
        scene.answerAll();
        assertThat(scene.isVoting()).isFalse();
        skip();

        assertThat(scene.isVoting()).isTrue();
    }

    /** The slots of the new epoch begin below the one in which it has voted. */
    @Test
    void shouldAnswerWithTheHeightOfAFinalHeaderWhoseBlockItLacks() {
        scene.announce(scene.ballot(slot, NEWCOMER.publicKey(), false));
        scene.announce(scene.ballot(slot + 1, NEWCOMER.publicKey(), false));
        Block end = scene.ballot(slot + 2, NEWCOMER.publicKey(), true);
        // The write of the header is the last one that succeeds.
        node.storage().failAfter(0, true);
        scene.announce(end);

        node.start();

        assertThat(node.height()).isEqualTo(2);
        assertThat(scene.ask(ConsensusMessages.question(2, slot + 2))).contains(ConsensusMessages.answer(3, slot + 3));
    }

    /** It may have lost a vote of that slot, which no other validator could tell it of. */
    @Test
    void shouldOnlySkipTheFirstSlotOfAnEpoch() {
        scene.changeValidators(NEWCOMER.publicKey());
        scene.others.add(new ScriptedValidator(scene.world, NEWCOMER));
        long first = node.slot();

        Block block = scene.propose(scene.block());

        assertThat(scene.hasVoted(first, SKIP, BlockHash.ZERO)).isTrue();
        assertThat(scene.hasVoted(first, NOTARIZE, block.hash())).isFalse();
    }

    @Test
    void shouldNotFinalizeInTheFirstSlotOfAnEpoch() {
        scene.changeValidators(NEWCOMER.publicKey());
        scene.others.add(new ScriptedValidator(scene.world, NEWCOMER));
        long first = node.slot();
        Block block = scene.block();

        scene.decide(first, NOTARIZE, block.hash());
        scene.tell(scene.peer, ScriptedValidator.whole(block));
        scene.decide(first + 1, NOTARIZE, block.hash());

        assertThat(scene.hasVoted(first + 1, FINALIZE, block.hash())).isTrue();
        assertThat(scene.hasVoted(first, FINALIZE, block.hash())).isFalse();
    }

    @Test
    void shouldGoOnIfAPeerReturnsItsLostVoteOfTheFirstSlotOfAnEpoch() {
        scene.changeValidators(NEWCOMER.publicKey());
        Vote lost = Vote.sign(
                scene.statement(node.slot(), SKIP, BlockHash.ZERO), node.chain().networkHash(), SimulatedNode.keyOf(0));

        scene.tell(scene.peer, ConsensusMessages.votes(lost));

        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldKeepAskingWhileSlotsPassQuickly() {
        loseVolume();
        skip();
        scene.peer.takeHeard();

        for (int i = 0; i < 10; i++) {
            skip();
        }

        assertThat(scene.peer.takeHeard()).anyMatch(ConsensusMessages::isQuestion);
    }

    @Test
    void shouldNotTakeItselfForNewAfterTheFirstBlock() {
        loseVolume();
        scene.announce(scene.block());

        scene.answerAll();

        assertThat(scene.isVoting()).isFalse();
    }

    @Test
    void shouldNotReportASlotBelowItsOwnVotes() {
        skip();
        scene.propose(scene.block());
        scene.forgetCertificates();

        scene.restartAfterPowerFailure();

        assertThat(scene.ask(ConsensusMessages.question(0, 1)).stream()
                        .flatMap(message -> ConsensusMessages.answeredSlotIn(message).stream()))
                .containsExactly(slot + 1);
    }

    @Test
    void shouldWaitIfAPeerReturnsAVoteThatItsStoreLacks() {
        Vote lost = Vote.sign(
                scene.statement(slot + 500, SKIP, BlockHash.ZERO), node.chain().networkHash(), SimulatedNode.keyOf(0));
        scene.restartAfterPowerFailure();

        scene.tell(scene.peer, ConsensusMessages.votes(lost));
        skip();
        scene.answerAll();

        assertThat(scene.isVoting()).isFalse();
    }

    @Test
    void shouldVoteWithOneAnswerOnlyAfterAWaitAndIfItsSenderReachesFurther() {
        PublicKey third = scene.others.get(1).key();
        PublicKey fourth = scene.others.get(2).key();
        scene.restartAfterPowerFailure();

        scene.tell(scene.peer, ConsensusMessages.unreached(third, fourth), ConsensusMessages.answer(0, 1));
        scene.world.runFor(11_000);
        assertThat(scene.isVoting()).isFalse();

        scene.tell(scene.peer, ConsensusMessages.unreached(fourth));
        scene.world.runFor(9_000);
        assertThat(scene.isVoting()).isFalse();

        scene.world.runFor(2_000);
        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldNotVoteWithOneAnswerBeforeItHasReachedIt() {
        scene.restartAfterPowerFailure();

        scene.tell(scene.peer, ConsensusMessages.answer(0, node.slot() + 1));
        scene.world.runFor(11_000);
        assertThat(scene.isVoting()).isFalse();

        skip();
        assertThat(scene.isVoting()).isTrue();
    }

    @Test
    void shouldNoticeThatItsVolumeWentBackIfOnlyAnUnlinkedValidatorHasItsVote() {
        World world = World.ofValidators(1, 4);
        world.network().mesh().start();
        world.addNodes(3).awaitFinalBlocks(1);
        world.runFor(1_000);
        SimulatedNode returning = world.nodes().get(0);
        SimulatedNode relay = world.nodes().get(1);
        InMemoryStorage earlier = returning.copyOfDisk();
        relay.kill();
        world.payAt(returning);
        world.runFor(10_000);

        returning.replaceDisk(earlier);
        world.network().unlink(returning, world.nodes().get(2));
        returning.start();
        relay.start();
        world.runFor(30_000);

        assertThat(returning.isDoingItsPart()).isFalse();
        world.audit().check(world.honest());
    }

    @Test
    void shouldNotTakeAnotherNodesHistoryForItsOwn() {
        node.storage()
                .commit(new StorageBatch()
                        .put(Column.META, VOTER_KEY, scene.peer.key().toBytes()));
        node.storage().sync();

        scene.restartAfterPowerFailure();
        skip();
        scene.answerAll();

        assertThat(scene.isVoting()).isFalse();
    }

    @Test
    void shouldVoteAtOnceAfterALateFirstStart() {
        World world = World.ofValidators(1, 4);
        world.network().mesh().start();
        world.addNodes(3).transferEvery(500).awaitFinalBlocks(2);

        world.nodes().getLast().kill();
        world.addNodes(1);

        world.awaitFinalBlocks(3);
    }

    @Test
    void shouldVoteAtOnceWhenItWasAFollowerUntilItWasAdded() {
        World world = World.ofValidators(1, 4).withoutFirstStartMarks();
        world.network().mesh().start();
        world.addNodes(5).transferEvery(500).awaitFinalBlocks(3);
        SimulatedNode added = world.nodes().getLast();
        added.kill();
        world.vote(added.key().key(), true);
        world.await("it is a validator", () -> world.validators().size() == 5);
        world.awaitFinalBlocks(2);

        world.nodes().get(1).kill();
        added.start();

        world.awaitFinalBlocks(3);
    }

    /** A busy network counts 504,000 slots in 14 hours. Two restores as far apart differ by 50 billion. */
    @ParameterizedTest
    @CsvSource({
        "0,504001,true",
        "504000,504001,false",
        "504000,30000000,false",
        "1,1772370000000000,true",
        "9000000,50000000000,true",
        "9223372036854775807,9223372036854775807,false"
    })
    void shouldSuspectARestoreOnlyIfNoBlocksExplainASlot(long height, long reported, boolean isSuspected) {
        loseVolume();

        scene.tell(scene.peer, ConsensusMessages.answer(height, reported));

        assertThat(node.quorum()
                        .orElseThrow()
                        .role()
                        .standstill()
                        .map(StandstillView::text)
                        .filter(text -> text.contains("after a restore"))
                        .isPresent())
                .isEqualTo(isSuspected);
    }

    private void answerAllButOne(long height, long reported) {
        scene.others.subList(0, 2).forEach(other -> scene.tell(other, ConsensusMessages.answer(height, reported)));
    }

    private void skip() {
        scene.decide(node.slot(), SKIP, BlockHash.ZERO);
    }

    private void loseVolume() {
        node.loseDisk();
        node.start();
        scene.world.runFor(100);
    }
}
