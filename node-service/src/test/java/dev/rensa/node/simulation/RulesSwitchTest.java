package dev.rensa.node.simulation;

import static dev.rensa.node.simulation.ScriptedValidator.under;
import static dev.rensa.protocol.block.RulesVersion.ASSETS;
import static dev.rensa.protocol.block.RulesVersion.COIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.node.quorum.rules.ArmingSignal;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When one validator votes for the next rules, and when it proposes them. */
class RulesSwitchTest {

    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;
    private final ScriptedValidator last = scene.others.getLast();

    @Test
    void shouldVoteForTheSwitchWhenAllAreArmed() {
        armAll();
        long slot = node.slot();
        Block block = under(ASSETS, scene.block());

        assertThat(scene.votesFor(block)).isTrue();
        scene.decide(slot, VoteKind.FINALIZE, block.hash());

        assertThat(node.rules()).isEqualTo(ASSETS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disarmed itself", "withdrawn", "replayed", "lapsed", "dated ahead", "old peer"})
    void shouldNeitherVoteForTheSwitchNorBlameWhileOneIsUnarmed(String cause) {
        ArmingSignal early = last.signal(ASSETS, 0);
        armAll();
        switch (cause) {
            case "disarmed itself" -> node.rulesSwitch().disarm();
            case "withdrawn" -> relay(last.signal(0, 0));
            case "replayed" -> relay(last.signal(0, 0), early);
            case "dated ahead" -> relay(last.signal(0, 0), last.signal(ASSETS, 70_000));
            case "lapsed" -> {
                scene.world.runFor(61_000);
                scene.others.subList(0, 2).forEach(other -> relay(other.signal(ASSETS, 0)));
            }
            default -> releasedFollower();
        }

        assertThat(scene.votesFor(under(ASSETS, scene.block()))).isFalse();
        assertThat(scene.leader().points()).isZero();
    }

    @Test
    void shouldPenaliseAForgedSignalAndIgnoreAStrangers() {
        ScriptedValidator stranger = new ScriptedValidator(scene.world, Money.key(4_711));
        ArmingSignal own = scene.peer.signal(ASSETS, 0);

        scene.peer.tell(
                node,
                ConsensusMessages.armed(
                        stranger.signal(ASSETS, 0),
                        new ArmingSignal(last.key(), ASSETS, own.timeMillis(), own.signature())));

        assertThat(node.rulesSwitch().signals()).isEmpty();
        assertThat(scene.peer.points()).isEqualTo(100);
    }

    @Test
    void shouldVoteForANotarizedSwitchThoughItIsUnarmed() {
        Block block = scene.propose(under(ASSETS, scene.block()));
        scene.decide(node.slot(), VoteKind.NOTARIZE, block.hash());

        assertThat(scene.votesFor(block)).isTrue();
    }

    @Test
    void shouldNotSwitchWithABlockThatAddsAValidator() {
        Hash ballot = Hash.of(Money.key(4_711).publicKey().toBytes());
        for (int ballots = 0; ballots < 2; ballots++) {
            Block block = scene.block();
            scene.announce(block.withHeader(block.header().withStateRoot(ballot)));
        }
        armAll();
        Block block = under(ASSETS, scene.peer.block(node, new Proposal(node.slot(), true), 0, List.of()));

        assertThat(scene.votesFor(block.withHeader(block.header().withStateRoot(ballot))))
                .isFalse();
        assertThat(scene.leader().points()).isZero();
    }

    @Test
    void shouldMakeAnOrdinaryBlockAfterAFailedAttempt() {
        armAll();
        assertThat(scene.nextOwnProposal()).map(BlockHeader::version).hasValue(ASSETS);

        scene.world.runFor(31_000);
        assertThat(scene.nextOwnProposal()).map(BlockHeader::version).hasValue(COIN);

        scene.decide(node.slot(), VoteKind.SKIP, BlockHash.ZERO);
        scene.announce(scene.block());
        assertThat(scene.nextOwnProposal()).map(BlockHeader::version).hasValue(ASSETS);
    }

    @Test
    void shouldPauseAfterTheFailedAttemptOfAnotherLeader() {
        scene.propose(under(ASSETS, scene.block()));
        scene.decide(node.slot(), VoteKind.SKIP, BlockHash.ZERO);
        scene.announce(scene.block());
        armAll();
        node.core().submit(List.of(scene.peer.payment(node, Amount.ofMon(1))), _ -> {});

        assertThat(scene.nextOwnProposal()).map(BlockHeader::version).hasValue(COIN);
    }

    @Test
    void shouldNotSwitchOnAParentThatIsFarAhead() {
        scene.announce(scene.block(590_000, List.of()));
        armAll();
        HeaderTemplate earliest = node.chain().template(ASSETS, 0);
        long aheadMillis = earliest.timestampMillis() - scene.world.schedule().nowMillis();

        assertThat(scene.votesFor(under(ASSETS, scene.block(aheadMillis, List.of()))))
                .isFalse();
        assertThat(scene.leader().points()).isZero();
    }

    @Test
    void shouldRememberTheCallButNotAWithdrawnOne() {
        node.rulesSwitch().arm(ASSETS, false);
        scene.restartAfterPowerFailure();
        assertThat(node.rulesSwitch().status().armed())
                .containsExactly(node.key().key());

        node.rulesSwitch().disarm();
        scene.restartAfterPowerFailure();
        assertThat(node.rulesSwitch().status().armed()).isEmpty();
    }

    @Test
    void shouldWithdrawItsSignalAfterARestartWithoutTheSetting() {
        node.restartArmedFor(ASSETS);
        assertThat(node.rulesSwitch().disarm()).map(Rejection::reason).hasValue(RejectionReason.ARMED_BY_SETTING);
        ArmingSignal signal = node.rulesSwitch().signals().getFirst();

        node.restartArmedFor(0);
        relay(signal);
        scene.world.runFor(500);

        assertThat(scene.peer.takeHeard().stream().flatMap(message -> ConsensusMessages.signalsIn(message).stream()))
                .singleElement()
                .matches(sent -> sent.rules() == 0 && sent.timeMillis() > signal.timeMillis());
    }

    @Test
    void shouldArmBesideAnOldNodeOnlyByForce() {
        releasedFollower();
        assertThat(node.rulesSwitch().arm(ASSETS, false))
                .map(Rejection::reason)
                .hasValue(RejectionReason.UNSAFE_CHANGE);

        assertThat(node.rulesSwitch().arm(ASSETS, true)).isEmpty();

        assertThat(node.rulesSwitch().status().armed())
                .containsExactly(node.key().key());
        assertThat(node.rulesSwitch().status().tooOld()).isNotEmpty();
    }

    @Test
    void shouldPassAnEarlySwitchOnlyToValidatorsThatCanReadIt() {
        ScriptedValidator old = scene.others.stream()
                .filter(other -> other != scene.leader() && other != scene.peer)
                .findFirst()
                .orElseThrow()
                .asReleased();
        old.takeHeard();
        scene.restartAfterPowerFailure();
        scene.answerAll();
        Message request = ConsensusMessages.getProposal(
                scene.propose(under(ASSETS, scene.block())).hash());

        old.tell(node, request);

        assertThat(scene.ask(request)).anyMatch(Message.CompactBlock.class::isInstance);
        assertThat(old.takeHeard()).noneMatch(Message.CompactBlock.class::isInstance);
    }

    @Test
    void shouldPassAnOperationOfLaterRulesOnlyToValidatorsThatCanReadIt() {
        ScriptedValidator old = scene.others.stream()
                .filter(other -> other != scene.leader() && other != scene.peer)
                .findFirst()
                .orElseThrow()
                .asReleasedWithAssets();
        scene.restartAfterPowerFailure();
        scene.answerAll();
        Transaction early = AssetBody.of(
                        1, last.key(), 0, List.of(new AssetOperation.Appoint(AssetId.ZERO, last.key(), "")))
                .withSignature(Signature.of(new byte[Signature.LENGTH], 0));
        Message request = ConsensusMessages.getProposal(
                scene.propose(under(ASSETS, scene.block(0, List.of(early)))).hash());

        old.tell(node, request);

        assertThat(scene.ask(request)).anyMatch(Message.CompactBlock.class::isInstance);
        assertThat(old.takeHeard()).noneMatch(Message.CompactBlock.class::isInstance);
    }

    @Test
    void shouldPassOnNoProposalAboveTheSizeLimit() {
        Transaction payment = scene.peer.payment(node, Amount.ofMon(1));
        int tooMany = node.chain().genesis().maxBlockBytes() / payment.size() + 1;
        Block block = scene.propose(scene.block(0, Collections.nCopies(tooMany, payment)));

        assertThat(scene.ask(ConsensusMessages.getProposal(block.hash())))
                .noneMatch(Message.CompactBlock.class::isInstance);
    }

    private void releasedFollower() {
        scene.tell(new ScriptedValidator(scene.world, Money.key(4_711)).asReleased());
    }

    private void armAll() {
        assertThat(node.rulesSwitch().arm(ASSETS, false)).isEmpty();
        scene.others.forEach(other -> relay(other.signal(ASSETS, 0)));
    }

    private void relay(ArmingSignal... signals) {
        scene.tell(scene.peer, ConsensusMessages.armed(signals));
    }
}
