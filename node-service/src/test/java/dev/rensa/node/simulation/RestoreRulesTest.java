package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.node.quorum.ConsensusRole;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ledger is restored up to block 1. One node has the setting of the restore, and one has missed it. */
class RestoreRulesTest {
    private static final long SLOT = Money.START_MILLIS * 1_000;

    private final LoneValidator restored = new LoneValidator();
    private final LoneValidator survivor = new LoneValidator();
    private final Block last = restored.block();

    RestoreRulesTest() {
        survivor.announce(last);
        restored.announce(last);
        restored.node.restartWith(new TrustedBlock(1, last.hash(), SLOT));
        restored.world.runFor(100);
    }

    @Test
    void shouldCountNothingOfTheLostHistoryAndBlameNobodyForIt() {
        long lostSlot = survivor.node.slot();
        Block lost = survivor.block();
        restored.answerAll();

        restored.decide(lostSlot, VoteKind.NOTARIZE, lost.hash());
        restored.announce(lost);

        assertThat(restored.node.height()).isEqualTo(1);
        assertThat(restored.node.slot()).isEqualTo(SLOT + 1);
        assertThat(restored.hasVoted(lostSlot, VoteKind.FINALIZE, lost.hash())).isFalse();
        assertThat(restored.peer.points()).isZero();
    }

    @Test
    void shouldNotFinalizeInTheFirstSlotAfterTheRestore() {
        restored.answerAll();
        Block block = restored.block();

        restored.decide(SLOT + 1, VoteKind.NOTARIZE, block.hash());
        restored.tell(restored.peer, ScriptedValidator.whole(block));
        restored.decide(SLOT + 2, VoteKind.NOTARIZE, block.hash());

        assertThat(restored.hasVoted(SLOT + 2, VoteKind.FINALIZE, block.hash())).isTrue();
        assertThat(restored.hasVoted(SLOT + 1, VoteKind.FINALIZE, block.hash())).isFalse();
    }

    @Test
    void shouldVoteAsAtAFirstStartWhenItHasDownloadedTheRestoredChain() {
        restored.node.loseDisk();
        restored.node.start();
        download();
        assertThat(restored.node.slot()).isEqualTo(SLOT + 1);
        assertThat(restored.isVoting()).isFalse();

        restored.answerAll();

        assertThat(restored.isVoting()).isTrue();
    }

    @Test
    void shouldAskBeforeItVotesWithAnEmptyVolumeLongAfterTheRestore() {
        restored.node.loseDisk();
        restored.node.restartWith(new TrustedBlock(1, last.hash(), SLOT - TimeUnit.MINUTES.toMicros(61)));
        download();

        restored.answerAll();

        assertThat(restored.isVoting()).isFalse();
        restored.world.await("it asks", () -> restored.node.standstill().isPresent());
        StandstillView question = restored.node.standstill().orElseThrow();
        assertThat(question.code()).isEqualTo(StandstillCode.RESTORE_WAITING.code());
        restored.node.run(() -> restored.node
                .quorum()
                .orElseThrow()
                .confirm(question.confirmation().situation()));
        assertThat(restored.isVoting()).isTrue();
    }

    @Test
    void shouldStopWithLostBlocksWhenItSeesTheNewHistory() {
        survivor.announce(survivor.block());
        long slot = survivor.node.slot();
        Block proposal = survivor.propose(survivor.block());

        show(newBlocks(1));

        assertThat(standing().isAbandoned()).isTrue();
        assertThat(standing().standstill().map(StandstillView::text).orElseThrow())
                .contains("restored from a backup", "delete its chain");
        survivor.decide(slot, VoteKind.NOTARIZE, proposal.hash());
        assertThat(survivor.hasVoted(slot, VoteKind.FINALIZE, proposal.hash())).isFalse();
        survivor.announce(proposal);
        assertThat(survivor.node.height()).isEqualTo(2);
    }

    @Test
    void shouldStopAlsoWhenTheNewHistoryIsLonger() {
        survivor.announce(survivor.block());

        show(newBlocks(4));

        assertThat(standing().isAbandoned()).isTrue();
    }

    @Test
    void shouldFollowTheNewHistoryWithoutLostBlocks() {
        List<BlockHeader> headers = newBlocks(3);

        show(headers.subList(2, 3));
        survivor.announce(restored.node.chain().block(headers.getFirst().hash()).orElseThrow());

        assertThat(survivor.node.height()).isEqualTo(2);
        assertThat(standing().standstill()).isEmpty();
    }

    @Test
    void shouldNotBeStoppedByALiar() {
        BlockHeader real = newBlocks(3).getLast();
        BlockHeader invented = real.withNonce(real.nonce() + 2);
        survivor.announce(survivor.block());
        BlockHeader early = last.header().withNonce(new Proposal(SLOT + 1, false).toNonce());
        Certificate ofOthers = certificate(invented);
        VoteStatement claim = survivor.statement(SLOT + 1, VoteKind.FINALIZE, early.hash());

        show(List.of(early, real));
        survivor.tell(
                survivor.peer,
                ConsensusMessages.certificates(new Certificate(claim, ofOthers.signers(), ofOthers.signatures())),
                new Message.Headers(List.of(early)));

        assertThat(standing().standstill()).isEmpty();
    }

    /** Each repetition would otherwise cost a verification. */
    @ParameterizedTest
    @CsvSource({"0,100", "1,0"})
    void shouldBanForAForgedRestoreUnlessItNamesOtherValidators(long epoch, int points) {
        BlockHeader tip = newBlocks(2).getLast();
        survivor.announce(survivor.block());
        survivor.announce(survivor.block());
        Certificate real = certificate(tip);
        VoteStatement claim = new VoteStatement(
                survivor.node.epoch().validators().epochId(epoch), SLOT + 9, VoteKind.FINALIZE, tip.hash());

        survivor.tell(
                survivor.peer,
                ConsensusMessages.certificates(new Certificate(claim, real.signers(), real.signatures())),
                new Message.AnnounceTip(tip, ScriptedValidator.workAt(0)));

        assertThat(survivor.peer.points()).isEqualTo(points);
    }

    @Test
    void shouldNotBeStoppedByTheLostHistory() {
        Block lost = survivor.block();
        newBlocks(1);

        restored.announce(lost);

        assertThat(restored.node.quorum().orElseThrow().role().standstill()).isEmpty();
    }

    @Test
    void shouldWarnButNotStopAtTheWordOfFormerValidators() {
        survivor.changeValidators(SimulatedNode.keyOf(9).publicKey());

        show(newBlocks(1));

        assertThat(standing().isAbandoned()).isFalse();
        assertThat(standing().standstill().map(StandstillView::text).orElseThrow())
                .contains("Former validators");
    }

    @Test
    void shouldNotWalkOverTheSlotsOfARestoreThatItWasNotToldOf() {
        long slot = survivor.node.slot();

        survivor.decide(slot + 600_000, VoteKind.FINALIZE, last.hash());

        assertThat(survivor.node.slot()).isEqualTo(slot);
    }

    @Test
    void shouldAskAShorterHistoryForItsHeadersIfOtherValidatorsHaveSignedItsTip() {
        for (int i = 0; i < 4; i++) {
            survivor.announce(survivor.block());
        }
        List<BlockHeader> headers = newBlocks(2);
        BlockHeader tip = headers.getLast();
        Certificate real = certificate(tip);
        VoteStatement ofLaterEpoch = new VoteStatement(
                survivor.node.epoch().validators().epochId(1), real.statement().slot(), VoteKind.FINALIZE, tip.hash());
        Message[] announcement = {
            ConsensusMessages.certificates(restored.certificate(ofLaterEpoch)),
            new Message.AnnounceTip(tip, restored.node.chain().head().work())
        };

        assertThat(survivor.ask(announcement)).hasAtLeastOneElementOfType(Message.GetHeaders.class);
        show(List.of(last.header()));
        assertThat(survivor.ask(announcement)).doesNotHaveAnyElementsOfTypes(Message.GetHeaders.class);
        assertThat(standing().standstill()).isEmpty();

        survivor.world.runFor(10_000);
        assertThat(survivor.ask(announcement))
                .filteredOn(Message.GetHeaders.class::isInstance)
                .singleElement()
                .matches(it -> ((Message.GetHeaders) it).locator().getFirst().equals(last.hash()));
        survivor.tell(
                survivor.peer,
                ConsensusMessages.certificates(certificate(headers.getFirst())),
                new Message.Headers(headers));

        assertThat(standing().isAbandoned()).isTrue();
        assertThat(survivor.peer.points()).isZero();
    }

    @Test
    void shouldNotBeStoppedByARestoreThatALaterOneHasGivenUp() {
        survivor.announce(survivor.block());
        survivor.node.restartWith(new TrustedBlock(9, BlockHash.ZERO));

        show(newBlocks(1));

        assertThat(standing().standstill()).isEmpty();
    }

    @Test
    void shouldNameTheSettingWhileItWaitsAndAValidatorIsPastARestore() {
        survivor.node.loseDisk();
        survivor.node.start();
        survivor.announce(last);
        assertThat(standing().standstill()).isEmpty();

        survivor.tell(survivor.peer, ConsensusMessages.answer(1, SLOT + 1));

        assertThat(standing().standstill().map(StandstillView::text).orElseThrow())
                .contains("rensa.trusted-block", "Do not call");
    }

    private List<BlockHeader> newBlocks(int count) {
        List<BlockHeader> headers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Block block = restored.block();
            restored.announce(block);
            headers.add(block.header());
        }
        assertThat(restored.node.height()).isEqualTo(1 + count);
        return headers;
    }

    /** The survivor gets headers, with a certificate for the last one. */
    private void show(List<BlockHeader> headers) {
        survivor.tell(
                survivor.peer,
                ConsensusMessages.certificates(certificate(headers.getLast())),
                new Message.Headers(headers));
    }

    private Certificate certificate(BlockHeader header) {
        BlockHash hash = header.hash();
        return restored.certificate(restored.statement(Proposal.of(header).slot(), VoteKind.FINALIZE, hash));
    }

    private void download() {
        restored.announce(last);
        assertThat(restored.node.height()).isEqualTo(1);
    }

    private ConsensusRole standing() {
        return survivor.node.quorum().orElseThrow().role();
    }
}
