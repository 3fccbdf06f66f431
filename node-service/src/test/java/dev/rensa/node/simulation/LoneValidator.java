package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One real node of a network with four validators. The test plays the other validators. */
final class LoneValidator {

    /** Enough for a tick and a validation, and far below any timeout. */
    private static final long MOMENT_MILLIS = 120;

    final World world;
    final SimulatedNode node;
    final List<ScriptedValidator> others;

    /** The validator whose link the test watches. */
    final ScriptedValidator peer;

    private final List<Message> heard = new ArrayList<>();

    LoneValidator() {
        this(RulesVersion.COIN);
    }

    /** Begins after the opening slot, in a slot from which three other validators lead in a row. */
    LoneValidator(int rules) {
        world = World.ofValidators(1, 4, rules);
        node = world.addNode(Mischief.NONE);
        others = IntStream.range(1, 4)
                .mapToObj(index -> new ScriptedValidator(world, SimulatedNode.keyOf(index)))
                .collect(Collectors.toCollection(ArrayList::new));
        peer = others.getFirst();
        node.setClock(0);
        answerAll();
        skipToOthersTurns();
    }

    /** The others skip slots, until the three of them lead the next ones. */
    void skipToOthersTurns() {
        do {
            decide(node.slot(), VoteKind.SKIP, BlockHash.ZERO);
        } while (!node.epoch()
                .validators()
                .leader(node.slot() + 3)
                .equals(node.key().key()));
    }

    /** The others report the node's own position. */
    void answerAll() {
        others.forEach(other -> tell(other, ConsensusMessages.answer(node.height(), node.slot())));
    }

    void tell(ScriptedValidator from, Message... messages) {
        from.tell(node, messages);
        world.runFor(MOMENT_MILLIS);
    }

    ScriptedValidator leader() {
        PublicKey key = node.epoch().validators().leader(node.slot());
        return others.stream()
                .filter(other -> other.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    /** A valid block for the current slot. */
    Block block() {
        return block(0, List.of());
    }

    Block block(long aheadMillis, List<Transaction> transactions) {
        return peer.block(node, new Proposal(node.slot(), false), aheadMillis, transactions);
    }

    /** The leader of the current slot proposes a block. */
    Block propose(Block block) {
        Vote vote = leader().sign(statement(node.slot(), VoteKind.NOTARIZE, block.hash()));
        tell(leader(), ScriptedValidator.whole(block), ConsensusMessages.votes(vote));
        return block;
    }

    VoteStatement statement(long slot, VoteKind kind, BlockHash block) {
        return ScriptedValidator.statement(node, slot, kind, block);
    }

    /** A certificate by the other three. */
    Certificate certificate(VoteStatement statement) {
        return Certificate.of(
                others.stream().map(other -> other.sign(statement)).toList(),
                node.epoch().validators());
    }

    /** The other three decide something, and the node gets their certificate. */
    Certificate decide(long slot, VoteKind kind, BlockHash block) {
        Certificate certificate = certificate(statement(slot, kind, block));
        tell(peer, ConsensusMessages.certificates(certificate));
        return certificate;
    }

    /** The node gets a block as one that is final in the slot of its header. */
    void announce(Block block) {
        VoteStatement statement = statement(Proposal.of(block.header()).slot(), VoteKind.FINALIZE, block.hash());
        tell(peer, ConsensusMessages.certificates(certificate(statement)), ScriptedValidator.whole(block));
    }

    /** The other three lead blocks with a ballot for this key, until the epoch ends. */
    void changeValidators(PublicKey key) {
        for (int ballots = 0, slot = (int) node.slot(); ballots < 3; slot++) {
            if (!node.epoch().validators().leader(slot).equals(node.key().key())) {
                ballots++;
                announce(ballot(slot, key, ballots == 3));
            }
        }
        assertThat(node.epoch().epoch()).isEqualTo(1);
    }

    /** A block on the node's head whose leader wants to add or remove a key. */
    Block ballot(long slot, PublicKey key, boolean endsEpoch) {
        Block block = peer.block(node, new Proposal(slot, endsEpoch), 0, List.of());
        return block.withHeader(block.header().withStateRoot(Hash.of(key.toBytes())));
    }

    /** Makes its store like one of an earlier version, which stored votes without certificates. */
    void forgetCertificates() {
        byte[] key = "quorum-certificates".getBytes(StandardCharsets.US_ASCII);
        node.storage().commit(new StorageBatch().delete(Column.META, key));
        node.storage().sync();
    }

    void restartAfterPowerFailure() {
        node.losePower();
        node.start();
        world.runFor(MOMENT_MILLIS);
    }

    /** Whether the node has sent such a vote of its own. */
    boolean hasVoted(long slot, VoteKind kind, BlockHash block) {
        heard.addAll(peer.takeHeard());
        return heard.stream()
                .flatMap(message -> ConsensusMessages.votesIn(message).stream())
                .anyMatch(vote -> vote.validator().equals(node.key().key())
                        && vote.statement().equals(statement(slot, kind, block)));
    }

    /** What the node sends to {@link #peer} in response. */
    List<Message> ask(Message... questions) {
        peer.tell(node);
        heard.addAll(peer.takeHeard());
        peer.tell(node, questions);
        List<Message> answers = peer.takeHeard();
        heard.addAll(answers);
        return answers;
    }

    /** The certificates that the node sends to a validator that works on a slot. */
    List<Certificate> certificatesFor(long slot) {
        return ask(ConsensusMessages.question(node.height(), slot)).stream()
                .flatMap(message -> ConsensusMessages.certificatesIn(message).stream())
                .toList();
    }

    /** Whether the node votes for this block when the leader of the current slot proposes it. */
    boolean votesFor(Block block) {
        long slot = node.slot();
        return hasVoted(slot, VoteKind.NOTARIZE, propose(block).hash());
    }

    /** The others skip their slots. Returns the header that the node proposes in its next one. */
    Optional<BlockHeader> nextOwnProposal() {
        ask();
        do {
            decide(node.slot(), VoteKind.SKIP, BlockHash.ZERO);
        } while (!node.epoch()
                .validators()
                .leader(node.slot())
                .equals(node.key().key()));
        world.runFor(1_000);
        List<Message> sent = peer.takeHeard();
        heard.addAll(sent);
        return sent.stream()
                .filter(Message.CompactBlock.class::isInstance)
                .map(message -> ((Message.CompactBlock) message).header())
                .findFirst();
    }

    boolean isVoting() {
        return node.quorum().orElseThrow().role().isVoting();
    }
}
