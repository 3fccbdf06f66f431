package dev.rensa.node.simulation;

import static dev.rensa.protocol.quorum.VoteKind.FINALIZE;
import static dev.rensa.protocol.quorum.VoteKind.NOTARIZE;
import static dev.rensa.protocol.quorum.VoteKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.gossip.ShortIdKey;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node of a quorum network does with forgeries and floods. */
class HostilePeerTest {
    private final LoneValidator scene = new LoneValidator();
    private final SimulatedNode node = scene.node;
    private final ScriptedValidator peer = scene.peer;
    private final long slot = node.slot();
    private final VoteStatement skip = scene.statement(slot, SKIP, BlockHash.ZERO);

    @Test
    void shouldPenaliseForgedVotes() {
        scene.tell(peer, ConsensusMessages.votes(forged(skip).toArray(Vote[]::new)));

        assertThat(node.slot()).isEqualTo(slot);
        assertThat(peer.points()).isEqualTo(100);
    }

    @Test
    void shouldPenaliseAForgedCertificate() {
        scene.tell(
                peer,
                ConsensusMessages.certificates(
                        Certificate.of(forged(skip), node.epoch().validators())));

        assertThat(node.slot()).isEqualTo(slot);
        assertThat(peer.points()).isEqualTo(100);
    }

    @Test
    void shouldNotCountOtherKeysOtherEpochsOrTooFewVotes() {
        VoteStatement otherEpoch = new VoteStatement(node.epoch().validators().epochId(1), slot, SKIP, BlockHash.ZERO);
        for (int i = 0; i < 3; i++) {
            Vote stranger = Vote.sign(skip, node.chain().networkHash(), Money.key(4_711 + i));
            scene.tell(
                    peer, ConsensusMessages.votes(stranger, scene.others.get(i).sign(otherEpoch)));
        }
        scene.tell(peer, ConsensusMessages.certificates(scene.certificate(otherEpoch)));
        List<Vote> two = List.of(peer.sign(skip), scene.others.getLast().sign(skip));
        scene.tell(
                peer,
                ConsensusMessages.certificates(Certificate.of(two, node.epoch().validators())));

        assertThat(node.slot()).isEqualTo(slot);
        assertThat(scene.hasVoted(slot, SKIP, BlockHash.ZERO)).isFalse();
    }

    @Test
    void shouldMakeACertificateOnlyOfAQuorumOfEqualVotes() {
        BlockHash block = scene.block().hash();
        for (ScriptedValidator other : scene.others) {
            BlockHash voted = other.equals(peer) ? BlockHash.ZERO : block;
            scene.tell(other, ConsensusMessages.votes(other.sign(scene.statement(slot, NOTARIZE, voted))));
        }

        assertThat(node.slot()).isEqualTo(slot);
    }

    @Test
    void shouldNotAccuseAValidatorOfAForgedVote() {
        Block block = scene.propose(scene.block());
        scene.decide(slot, NOTARIZE, block.hash());
        scene.decide(slot, FINALIZE, block.hash());

        scene.tell(peer, ConsensusMessages.votes(forged(skip).getLast()));

        assertThat(scene.world.accused()).isEmpty();
        assertThat(peer.points()).isEqualTo(100);
    }

    @Test
    void shouldAcceptForwardedEvidenceAboutADecidedSlot() {
        ScriptedValidator liar = scene.others.getLast();
        List<VoteStatement> lies = contradictionInADecidedSlot();

        scene.tell(peer, ConsensusMessages.votes(liar.sign(lies.getFirst()), liar.sign(lies.getLast())));

        assertThat(scene.world.accused()).containsExactly(liar.key());
        assertThat(peer.points()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldPenaliseEvidenceWithAForgedVote(int forgedIndex) {
        ScriptedValidator accused = scene.others.getLast();
        Vote[] votes = contradictionInADecidedSlot().stream().map(accused::sign).toArray(Vote[]::new);
        votes[forgedIndex] =
                new Vote(votes[forgedIndex].statement(), accused.key(), votes[1 - forgedIndex].signature());

        scene.tell(peer, ConsensusMessages.votes(votes));

        assertThat(scene.world.accused()).isEmpty();
        assertThat(peer.points()).isEqualTo(100);
    }

    @Test
    void shouldVerifyNoFurtherEvidenceAgainstAnAccusedValidator() {
        ScriptedValidator liar = scene.others.getLast();
        Vote[] votes = contradictionInADecidedSlot().stream().map(liar::sign).toArray(Vote[]::new);
        scene.tell(peer, ConsensusMessages.votes(votes));

        votes[0] = new Vote(votes[0].statement(), liar.key(), votes[1].signature());
        scene.tell(peer, ConsensusMessages.votes(votes));

        assertThat(peer.points()).isZero();
    }

    @Test
    void shouldNoticeACopyOfItselfAfterOldEvidenceAboutItsKey() {
        node.markAsFaulty();
        scene.tell(
                peer,
                ConsensusMessages.votes(contradictionInADecidedSlot().stream()
                        .map(this::signAsCopy)
                        .toArray(Vote[]::new)));
        long next = node.slot();
        assertThat(scene.votesFor(scene.block())).isTrue();
        assertThat(scene.world.halted()).isEmpty();

        scene.tell(peer, ConsensusMessages.votes(signAsCopy(scene.statement(next, NOTARIZE, BlockHash.ZERO))));

        assertThat(scene.world.halted()).containsExactly(node);
    }

    private Vote signAsCopy(VoteStatement statement) {
        return Vote.sign(statement, node.chain().networkHash(), SimulatedNode.keyOf(0));
    }

    @Test
    void shouldTakeNoEvidenceFromOtherKeysOtherEpochsOrEqualVotes() {
        List<VoteStatement> lies = contradictionInADecidedSlot();
        Vote[] ofStranger = lies.stream()
                .map(lie -> Vote.sign(lie, node.chain().networkHash(), Money.key(4_711)))
                .toArray(Vote[]::new);
        Vote[] ofOtherEpoch = lies.stream()
                .map(lie -> new VoteStatement(node.epoch().validators().epochId(1), slot, NOTARIZE, lie.block()))
                .map(peer::sign)
                .toArray(Vote[]::new);
        Vote honest = peer.sign(lies.getFirst());

        scene.tell(
                peer,
                ConsensusMessages.votes(ofStranger),
                ConsensusMessages.votes(ofOtherEpoch),
                ConsensusMessages.votes(honest, honest));

        assertThat(scene.world.accused()).isEmpty();
    }

    /** The node decides the slot by its final certificate alone, so it has no vote to notarize. */
    private List<VoteStatement> contradictionInADecidedSlot() {
        Block block = scene.block();
        scene.announce(block);
        assertThat(node.chain().head().hash()).isEqualTo(block.hash());
        return List.of(scene.statement(slot, NOTARIZE, block.hash()), scene.statement(slot, NOTARIZE, BlockHash.ZERO));
    }

    @Test
    void shouldNotLetAWrongBodyTakeThePlaceOfTheProposal() {
        Block block = scene.block();
        Block wrong = new Block(block.header(), List.of(peer.payment(node, Amount.ofMon(1))));
        scene.others.forEach(other -> other.tell(node, ScriptedValidator.whole(wrong)));
        scene.propose(wrong);

        scene.world.runFor(100);
        scene.propose(block);

        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isTrue();
    }

    @Test
    void shouldDemandACertificateForTheEndOfAnEpoch() {
        LoneValidator ahead = new LoneValidator();
        ahead.changeValidators(Money.key(4_711).publicKey());
        List<BlockHeader> headers =
                new ArrayList<>(ahead.node.chain().headersAfter(node.chain().locator(), 10));
        Block last = ahead.peer.block(ahead.node, new Proposal(1_000, false), 0, List.of());
        headers.add(last.header());
        VoteStatement statement = ahead.statement(1_000, FINALIZE, last.hash());
        List<Vote> votes = IntStream.range(0, 4)
                .mapToObj(index -> Vote.sign(statement, node.chain().networkHash(), SimulatedNode.keyOf(index)))
                .toList();

        scene.tell(
                peer,
                ConsensusMessages.certificates(
                        Certificate.of(votes, ahead.node.epoch().validators())),
                tip(last),
                new Message.Headers(headers));

        assertThat(node.chain().bestHeader().height()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "forged", "notarize", "other epoch", "earlier slot"})
    void shouldRefuseAHeaderWithoutItsCertificate(String fault) {
        Block block = peer.block(node, new Proposal(1_000, false), 0, List.of());
        VoteStatement right = scene.statement(1_000, FINALIZE, block.hash());
        Validators validators = node.epoch().validators();
        Certificate certificate = switch (fault) {
            case "none" -> scene.certificate(skip);
            case "forged" -> Certificate.of(forged(right), validators);
            case "notarize" -> scene.certificate(scene.statement(1_000, NOTARIZE, block.hash()));
            case "other epoch" ->
                scene.certificate(new VoteStatement(validators.epochId(1), 1_000, FINALIZE, block.hash()));
            default -> scene.certificate(scene.statement(999, FINALIZE, block.hash()));
        };

        scene.tell(peer, ConsensusMessages.certificates(certificate), tip(block));

        assertThat(node.chain().find(block.hash())).isEmpty();
    }

    @Test
    void shouldRefuseCertifiedHeadersWithAWrongNonce() {
        Block wrongFlag = peer.block(node, new Proposal(1_000, true), 0, List.of());
        scene.announce(wrongFlag);
        scene.announce(peer.block(node, new Proposal(1_000, false), 0, List.of()));
        Block endedSlot = peer.block(node, new Proposal(1_000, false), 0, List.of());
        scene.announce(endedSlot);

        assertThat(node.chain().find(wrongFlag.hash())).isEmpty();
        assertThat(node.chain().find(endedSlot.hash())).isEmpty();
        assertThat(node.height()).isEqualTo(1);
    }

    @Test
    void shouldRaiseTheAlertForAForkByFormerValidators() {
        Block fork = peer.block(node, new Proposal(1_000, false), 0, List.of());
        Certificate byFormer = scene.certificate(scene.statement(1_000, FINALIZE, fork.hash()));
        scene.changeValidators(Money.key(4_711).publicKey());

        scene.tell(peer, ConsensusMessages.certificates(byFormer), tip(fork));

        assertThat(node.refusedBranches()).isEqualTo(1);
        assertThat(peer.points()).isZero();
    }

    @Test
    void shouldNeitherKeepNorRebuildProposalsThatNobodyVotedFor() {
        for (int i = 0; i < 100; i++) {
            Block block = scene.block(i, List.of());
            assertThat(scene.ask(ScriptedValidator.whole(block), ScriptedValidator.incomplete(block.header())))
                    .isEmpty();
        }

        Footprint.check(node);
    }

    @Test
    void shouldForgetTheBlocksOfSkippedSlots() {
        Block block = scene.propose(scene.block());

        scene.decide(slot, SKIP, BlockHash.ZERO);

        assertThat(scene.ask(ConsensusMessages.getProposal(block.hash()))).isEmpty();
    }

    @Test
    void shouldTakeTheLeadersTransactionsDuringAFloodOfAnotherValidator() {
        Block block = scene.block(0, List.of(peer.payment(node, Amount.ofMon(1))));
        ScriptedValidator leader = scene.leader();
        ScriptedValidator flooder = scene.others.stream()
                .filter(other -> !other.equals(leader))
                .findFirst()
                .orElseThrow();
        long id = ShortIdKey.of(block.hash(), 0)
                .shortId(block.transactions().getFirst().id());
        leader.tell(
                node,
                new Message.CompactBlock(block.header(), ScriptedValidator.workAt(1), 0, ShortIds.of(id), List.of()),
                ConsensusMessages.votes(leader.sign(scene.statement(slot, NOTARIZE, block.hash()))));
        for (int i = 0; i < 100; i++) {
            flooder.tell(node, ScriptedValidator.incomplete(block.header()));
        }

        scene.tell(leader, new Message.BlockTransactions(block.hash(), block.transactions()));

        assertThat(flooder.takeHeard())
                .filteredOn(Message.GetBlockTransactions.class::isInstance)
                .hasSize(1);
        assertThat(scene.hasVoted(slot, NOTARIZE, block.hash())).isTrue();
        assertThat(leader.points()).isZero();
    }

    @Test
    void shouldKeepFewUnverifiedCertificatesAndVotesOfLaterSlots() {
        Certificate any = scene.certificate(skip);
        for (int i = 0; i < 1_000; i++) {
            BlockHash block = BlockHash.fromHex("%064x".formatted(i));
            VoteStatement far = scene.statement(1_000 + i, FINALIZE, block);
            peer.tell(node, ConsensusMessages.certificates(new Certificate(far, any.signers(), any.signatures())));
        }
        Vote far = peer.sign(scene.statement(1_000, SKIP, BlockHash.ZERO));

        assertThat(scene.ask(ConsensusMessages.votes(far), ConsensusMessages.question(0, slot)))
                .flatMap(ConsensusMessages::votesIn)
                .isEmpty();
        assertThat(Footprint.objectsOf(node)).isLessThan(500);
    }

    @Test
    void shouldAnswerOnlyAFewQuestionsASecond() {
        Message[] questions =
                Collections.nCopies(100, ConsensusMessages.question(0, slot)).toArray(Message[]::new);

        assertThat(scene.ask(questions).stream().flatMap(it -> ConsensusMessages.answeredSlotIn(it).stream()))
                .hasSize(20);
    }

    @Test
    void shouldNotPenaliseAPeerThatCannotProveItsTipYet() {
        Block first = scene.block();
        BlockHeader h = first.header();
        BlockHeader second = new BlockHeader(
                2, h.hash(), h.transactionsRoot(), h.stateRoot(), h.timestampMillis(), h.target(), h.miner(), 0);
        assertThat(scene.ask(tip(first.withHeader(second)))).anyMatch(Message.GetHeaders.class::isInstance);

        scene.tell(peer, new Message.Headers(List.of()));

        assertThat(peer.points()).isZero();
    }

    private static Message tip(Block block) {
        return new Message.AnnounceTip(block.header(), ScriptedValidator.workAt(block.height()));
    }

    /** Votes in the names of the other three, all with the signature of one of them. */
    private List<Vote> forged(VoteStatement statement) {
        Signature signature = peer.sign(statement).signature();
        return scene.others.stream()
                .map(other -> new Vote(statement, other.key(), signature))
                .toList();
    }
}
