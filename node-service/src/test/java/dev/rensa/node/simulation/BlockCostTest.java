package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.FaultyStorage;
import dev.rensa.node.chain.StoreAudit;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps that a block costs one validator, and what their saving must not change. */
class BlockCostTest {

    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;
    private final FaultyStorage disk = node.storage();
    private final long slot = node.slot();

    @Test
    void shouldWriteOnceForEachVoteAndOnceForTheBlock() {
        long commits = disk.storedCommits();
        long syncs = disk.syncs();

        Block block = scene.propose(paying(1));
        scene.decide(slot, NOTARIZE, block.hash());
        scene.decide(slot, FINALIZE, block.hash());

        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
        assertThat(disk.storedCommits()).isEqualTo(commits + 3);
        assertThat(disk.syncs()).isEqualTo(syncs + 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveAllOrNothingOfAFinalBlockAfterACrash(boolean isStored) {
        Block block = scene.propose(paying(1));
        disk.failAfter(0, isStored);

        scene.decide(slot, FINALIZE, block.hash());
        node.start();

        assertThat(node.height()).isEqualTo(isStored ? 1 : 0);
        assertThat(node.hasAllBodies()).isTrue();
        assertThat(node.epoch().tip()).isEqualTo(node.chain().head().hash());
        StoreAudit.check(node.chain(), disk);
    }

    @Test
    void shouldApplyTheBlockOfTheNextSlotAfterASkip() {
        Amount before = balance();
        scene.propose(paying(1));
        scene.decide(slot, SKIP, BlockHash.ZERO);

        scene.decide(slot + 1, FINALIZE, scene.propose(paying(20)).hash());

        assertThat(balance()).isEqualTo(before.plus(Amount.ofMon(20)));
    }

    @Test
    void shouldShareOneSyncAndOneMessageIfItsVoteCompletesTheQuorum() {
        Block block = notarizedByAnother();
        long syncs = disk.syncs();

        scene.propose(block);

        assertThat(disk.syncs()).isEqualTo(syncs + 1);
        assertThat(scene.peer.takeHeard().stream().map(ConsensusMessages::votesIn))
                .filteredOn(votes -> !votes.isEmpty())
                .singleElement()
                .satisfies(votes -> assertThat(votes)
                        .extracting(vote -> vote.statement().kind())
                        .containsExactly(NOTARIZE, FINALIZE));
    }

    @Test
    void shouldStoreTheCertificateThatItsVoteCompletes() {
        Block block = scene.propose(notarizedByAnother());

        scene.restartAfterPowerFailure();

        assertThat(scene.certificatesFor(slot))
                .extracting(Certificate::statement)
                .contains(scene.statement(slot, NOTARIZE, block.hash()));
    }

    @Test
    void shouldSendNeitherVoteIfTheirWriteFails() {
        Block block = notarizedByAnother();
        disk.failAfter(0, false);

        scene.propose(block);

        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isFalse();
        assertThat(scene.hasVoted(slot, FINALIZE, block.hash())).isFalse();
    }

    @Test
    void shouldNotFinalizeOnAVoteForAnotherBlock() {
        notarizedByAnother();

        Block block = scene.propose(paying(20));

        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isTrue();
        assertThat(scene.hasVoted(slot, FINALIZE, block.hash())).isFalse();
    }

    @Test
    void shouldSendOnlyTheCertificateToAValidatorThatHasTheBlock() {
        ScriptedValidator leader = scene.leader();
        Block block = scene.propose(paying(1));
        leader.takeHeard();

        Certificate certificate = scene.certificate(scene.statement(slot, FINALIZE, block.hash()));
        scene.peer.tell(node, ConsensusMessages.certificates(certificate));

        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
        assertThat(leader.takeHeard()).containsExactly(ConsensusMessages.certificates(certificate));
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 0", "true, 1, 1", "false, 0, 1"})
    void shouldProveAParentUnlessThePeerHasAnnouncedIt(boolean isTip, int slotsLater, int proofs) {
        Block block = scene.propose(paying(1));
        if (slotsLater > 0) {
            scene.decide(slot, NOTARIZE, block.hash());
        }
        Certificate certificate = scene.decide(slot + slotsLater, FINALIZE, block.hash());
        ScriptedValidator informed = scene.others.getLast();
        Message tip = new Message.AnnounceTip(block.header(), ScriptedValidator.workAt(1));
        scene.tell(informed, isTip ? tip : ScriptedValidator.whole(block));
        scene.world.runFor(600);
        informed.takeHeard();
        scene.world.submit(node, scene.peer.payment(node, Amount.ofMon(2)));

        assertThat(scene.nextOwnProposal()).isPresent();

        assertThat(informed.takeHeard())
                .filteredOn(ConsensusMessages.certificates(certificate)::equals)
                .hasSize(proofs);
    }

    /** With the leader's vote, the block lacks only that of the node. */
    private Block notarizedByAnother() {
        Block block = paying(1);
        ScriptedValidator other = scene.others.stream()
                .filter(validator -> !validator.equals(scene.leader()))
                .findFirst()
                .orElseThrow();
        scene.tell(other, ConsensusMessages.votes(other.sign(scene.statement(slot, NOTARIZE, block.hash()))));
        scene.peer.takeHeard();
        return block;
    }

    private Block paying(long mon) {
        return scene.block(0, List.of(scene.peer.payment(node, Amount.ofMon(mon))));
    }

    private Amount balance() {
        return node.chain().account(Money.account(1).publicKey()).balance();
    }
}
