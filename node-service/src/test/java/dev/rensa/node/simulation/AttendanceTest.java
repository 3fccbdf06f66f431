package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Vote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which leaders a validator waits for. */
class AttendanceTest {

    private static final long SPACING_MILLIS = 1_000;

    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;

    /** The node has had block 1 for long, and block 2 for a moment. */
    @ParameterizedTest
    @CsvSource({"0,false", "1,true", "2,true"})
    void shouldWaitForAQuietLeaderThatReportsARecentHeight(long height, boolean waits) {
        scene.announce(scene.block());
        skip(7);
        scene.world.runFor(2_000);
        scene.announce(scene.block());
        skip(1);

        scene.tell(scene.leader(), ConsensusMessages.answer(height, 1));

        assertThat(waitsForLeader()).isEqualTo(waits);
    }

    @Test
    void shouldWaitForALeaderThatHasReportedTheCurrentSlot() {
        skip(8);

        scene.tell(scene.leader(), ConsensusMessages.answer(0, node.slot()));
        scene.world.runFor(2_000);

        assertThat(waitsForLeader()).isTrue();
    }

    @Test
    void shouldNotWaitForAQuietLeaderWhoseReportIsOld() {
        skip(8);

        scene.tell(scene.leader(), ConsensusMessages.answer(0, 1));
        scene.world.runFor(2_000);

        assertThat(waitsForLeader()).isFalse();
    }

    @Test
    void shouldNotWaitForALeaderThatHasLeft() {
        scene.answerAll();

        scene.leader().leave(node);
        scene.ask();

        assertThat(waitsForLeader()).isFalse();
    }

    @Test
    void shouldAskOnlyQuietValidatorsAndOnceASecond() {
        assertThat(questionsInThreeSeconds()).isZero();

        skip(8);

        assertThat(questionsInThreeSeconds()).isEqualTo(3);
    }

    /** The others would wait for it in each of its slots. */
    @Test
    void shouldNotReportItsPositionOnceItsKeyVotesElsewhere() {
        node.markAsFaulty();
        Vote foreign = Vote.sign(
                scene.statement(node.slot(), SKIP, BlockHash.ZERO), node.chain().networkHash(), SimulatedNode.keyOf(0));

        scene.tell(scene.peer, ConsensusMessages.votes(foreign));

        assertThat(scene.ask(ConsensusMessages.question(0, 1))).noneMatch(ConsensusMessages::isPosition);
    }

    private long questionsInThreeSeconds() {
        scene.peer.takeHeard();
        scene.world.runFor(3_000);
        return scene.peer.takeHeard().stream()
                .filter(ConsensusMessages::isQuestion)
                .count();
    }

    private boolean waitsForLeader() {
        long slot = node.slot();
        scene.world.submit(node, scene.peer.payment(node, Amount.ofMon(1)));
        scene.world.runFor(SPACING_MILLIS);
        return !scene.hasVoted(slot, SKIP, BlockHash.ZERO);
    }

    private void skip(int slots) {
        for (int i = 0; i < slots; i++) {
            scene.decide(node.slot(), SKIP, BlockHash.ZERO);
        }
    }
}
