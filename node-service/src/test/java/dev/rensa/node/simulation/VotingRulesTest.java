package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one validator votes for, and what it remembers and passes on. */
class VotingRulesTest {
    private static final long TIMEOUT_MILLIS = 3_500;

    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;
    private final long slot = node.slot();

    @Test
    void shouldNotarizeAndFinalizeAValidProposal() {
        Block block = scene.propose(scene.block(0, List.of(scene.peer.payment(node, Amount.ofMon(1)))));
        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isTrue();

        scene.decide(slot, NOTARIZE, block.hash());
        assertThat(scene.hasVoted(slot, FINALIZE, block.hash())).isTrue();

        scene.decide(slot, FINALIZE, block.hash());
        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
    }

    @ParameterizedTest
    @ValueSource(strings = {"overdraft", "forged payment", "wrong epoch flag"})
    void shouldPenaliseALeaderForAnInvalidProposal(String fault) {
        Block block = scene.propose(
                switch (fault) {
                    case "overdraft" -> scene.block(0, List.of(scene.peer.payment(node, Amount.ofCoins(1_000_000))));
                    case "forged payment" ->
                        scene.block(0, List.of(Mischief.forge(scene.peer.payment(node, Amount.ofMon(1)))));
                    default -> scene.peer.block(node, new Proposal(slot, true), 0, List.of());
                });

        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isFalse();
        assertThat(scene.leader().points()).isEqualTo(100);
    }

    @Test
    void shouldWaitForAnIdleLeaderWhateverAnotherValidatorNotarizes() {
        BlockHash unknown = scene.block().hash();
        ScriptedValidator other = scene.others.stream()
                .filter(validator -> validator != scene.leader())
                .findFirst()
                .orElseThrow();

        scene.tell(other, ConsensusMessages.votes(other.sign(scene.statement(slot, NOTARIZE, unknown))));
        scene.world.runFor(TIMEOUT_MILLIS);
        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isFalse();

        scene.tell(
                scene.leader(), ConsensusMessages.votes(scene.leader().sign(scene.statement(slot, NOTARIZE, unknown))));
        scene.world.runFor(TIMEOUT_MILLIS);
        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isTrue();
    }

    @Test
    void shouldNotVoteForABlockThatWasMadeForAnotherSlot() {
        Block block = scene.propose(scene.peer.block(node, new Proposal(slot + 1, false), 0, List.of()));

        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isFalse();
    }

    @Test
    void shouldVoteForABlockFromTheFutureOnlyWhenItsTimeIsNear() {
        Block block = scene.propose(scene.block(600_500, List.of()));
        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isFalse();

        scene.world.runFor(500);

        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isTrue();
    }

    @Test
    void shouldVoteForANotarizedBlockWhateverItsOwnClockSays() {
        Block block = scene.propose(scene.block(700_000, List.of()));
        scene.decide(slot, NOTARIZE, block.hash());

        scene.propose(block);

        assertThat(scene.hasVoted(slot + 1, NOTARIZE, block.hash())).isTrue();
    }

    @Test
    void shouldVoteForAnotherBlockOnlyAfterTheNotarizedOneWasSkipped() {
        scene.decide(slot, NOTARIZE, scene.block().hash());
        Block other = scene.propose(scene.block());
        assertThat(scene.hasVoted(slot + 1, NOTARIZE, other.hash())).isFalse();

        scene.decide(slot, SKIP, BlockHash.ZERO);

        assertThat(scene.hasVoted(slot + 1, NOTARIZE, other.hash())).isTrue();
    }

    @Test
    void shouldNotVoteForItsHeadAgainAfterAnotherBlockWasNotarized() {
        scene.decide(slot, NOTARIZE, scene.block().hash());
        BlockHash head = node.chain().head().hash();

        scene.tell(
                scene.leader(),
                ConsensusMessages.votes(scene.leader().sign(scene.statement(slot + 1, NOTARIZE, head))));

        assertThat(scene.hasVoted(slot + 1, NOTARIZE, head)).isFalse();
    }

    @Test
    void shouldAskForANotarizedBlockThatItLacks() {
        BlockHash block = scene.block().hash();

        scene.decide(slot, NOTARIZE, block);
        scene.world.runFor(200);

        assertThat(scene.peer.takeHeard()).contains(ConsensusMessages.getProposal(block));
    }

    @Test
    void shouldNotSkipAReopenedSlotInWhichItVotedToFinalize() {
        scene.decide(slot, NOTARIZE, scene.propose(scene.block()).hash());
        scene.forgetCertificates();
        scene.restartAfterPowerFailure();
        for (long earlier = 1; earlier < slot; earlier++) {
            scene.decide(earlier, SKIP, BlockHash.ZERO);
        }
        scene.answerAll();

        // An idle validator has no timeout. This vote starts it.
        scene.tell(scene.peer, ConsensusMessages.votes(scene.peer.sign(scene.statement(slot, SKIP, BlockHash.ZERO))));
        scene.world.runFor(2 * TIMEOUT_MILLIS);

        assertThat(scene.isVoting()).isTrue();
        assertThat(node.slot()).isEqualTo(slot);
        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isFalse();
    }

    @Test
    void shouldStopWhenItsKeyVotesElsewhere() {
        node.markAsFaulty();
        VoteStatement skip = scene.statement(slot, SKIP, BlockHash.ZERO);

        scene.tell(
                scene.peer,
                ConsensusMessages.votes(Vote.sign(skip, node.chain().networkHash(), SimulatedNode.keyOf(0))));

        assertThat(scene.isVoting()).isFalse();
    }

    @Test
    void shouldNotFinalizeInASlotThatItVotedToSkip() {
        Block block = scene.propose(scene.block());
        scene.world.runFor(TIMEOUT_MILLIS);
        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isTrue();

        scene.decide(slot, NOTARIZE, block.hash());

        assertThat(scene.hasVoted(slot, FINALIZE, block.hash())).isFalse();
    }

    @Test
    void shouldNotVoteForASecondProposalAfterAPowerFailure() {
        scene.propose(scene.block());
        scene.restartAfterPowerFailure();
        scene.answerAll();

        Block second = scene.propose(scene.block());

        assertThat(scene.isVoting()).isTrue();
        assertThat(scene.hasVoted(slot, NOTARIZE, second.hash())).isFalse();
    }

    @Test
    void shouldKeepCertificatesAndBlocksThroughAPowerFailure() {
        Block first = scene.propose(scene.block());
        Certificate notarized = scene.decide(slot, NOTARIZE, first.hash());
        Block second = scene.block();
        scene.decide(slot + 1, NOTARIZE, second.hash());
        scene.propose(second);

        scene.restartAfterPowerFailure();

        assertThat(node.slot()).isEqualTo(slot + 2);
        assertThat(scene.certificatesFor(slot)).contains(notarized);
        assertThat(scene.ask(ConsensusMessages.getProposal(first.hash()), ConsensusMessages.getProposal(second.hash())))
                .hasSize(2);
    }

    @Test
    void shouldCompleteAFinalHeaderWithTheBlockThatItVotedFor() {
        Block block = scene.propose(scene.block(0, List.of(scene.peer.payment(node, Amount.ofMon(1)))));
        // A header that a peer announces is stored before its body.
        node.consensus().offer(List.of(scene.certificate(scene.statement(slot, FINALIZE, block.hash()))));
        node.chain().acceptHeaders(List.of(block.header()), block.header().timestampMillis());
        assertThat(node.hasAllBodies()).isFalse();
        node.kill();

        node.start();

        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
    }

    @Test
    void shouldPassOnTheCertificatesOfAllNotarizedSlotsSinceTheFinalBlock() {
        Set<Certificate> missing = new HashSet<>();
        BlockHash block = scene.block().hash();
        for (long each = slot; each < slot + 75; each++) {
            Certificate skipped = scene.certificate(scene.statement(each, SKIP, BlockHash.ZERO));
            Certificate notarized = scene.certificate(scene.statement(each, NOTARIZE, block));
            missing.addAll(List.of(skipped, notarized));
            scene.peer.tell(node, ConsensusMessages.certificates(skipped, notarized));
        }

        for (int question = 0; question < 20; question++) {
            List<Certificate> page = scene.certificatesFor(slot + 75);
            assertThat(page).hasSizeLessThanOrEqualTo(64);
            page.forEach(missing::remove);
        }

        assertThat(missing).isEmpty();
    }

    @Test
    void shouldJoinMoreSkipsThanMaliciousValidatorsCanCast() {
        skip(0, BlockHash.ZERO);
        skip(1, scene.block().hash());
        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isFalse();

        skip(1, BlockHash.ZERO);

        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isTrue();
    }

    @Test
    void shouldMakeBlocksFinalOverLinksThatTakeSeconds() {
        World world = World.ofValidators(1, 4);
        world.network().mesh().latency(3_000, 3_000).start();

        world.addNodes(4).transferEvery(5_000).awaitFinalBlocks(3);
    }

    private void skip(int validator, BlockHash block) {
        ScriptedValidator from = scene.others.get(validator);
        scene.tell(from, ConsensusMessages.votes(from.sign(scene.statement(slot, SKIP, block))));
    }
}
