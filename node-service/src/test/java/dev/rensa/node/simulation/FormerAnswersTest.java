package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A network has grown from one validator to four. The last one votes to finalize a block, and loses its volume. While it
 * catches up, the founder tells it that nothing has happened since.
 */
class FormerAnswersTest {
    private final World world = World.ofValidators(1, 1);
    private final List<ScriptedValidator> others = Stream.of(0, 2, 3)
            .map(number -> new ScriptedValidator(world, SimulatedNode.keyOf(number)))
            .toList();
    private final ScriptedValidator founder = others.getFirst();
    private final ScriptedValidator honest = others.get(1);
    private final List<Message[]> history = new ArrayList<>();
    private SimulatedNode node;
    private long slot;
    private TrustedBlock newest;

    @BeforeEach
    void voteAndLoseTheVolume() {
        world.addNode(Mischief.NONE).kill();
        node = world.addNode(Mischief.NONE);
        node.setClock(0);
        add(honest.key());
        add(others.getLast().key());
        add(node.key().key());
        do {
            happen(ConsensusMessages.certificates(certificate(node.slot(), VoteKind.SKIP, BlockHash.ZERO)));
        } while (!node.epoch().validators().leader(node.slot()).equals(founder.key()));
        slot = node.slot();
        newest = new TrustedBlock(node.height(), node.chain().head().hash());
        assertThat(votesToFinalize(0, honest)).isTrue();

        node.loseDisk();
        node.start();
    }

    @Test
    void shouldForgetTheAnswersOfAnEarlierEpochAlsoAfterARestart() {
        lie();
        node.kill();
        node.start();

        history.forEach(messages -> tell(honest, messages));
        others.forEach(this::answer);

        assertThat(node.slot()).isEqualTo(slot);
        assertThat(votesToFinalize(7, others.getLast())).isFalse();
    }

    @Test
    void shouldIgnoreAnswersBelowTheTrustedBlock() {
        node.trust(newest);

        lie();

        assertThat(node.storage().get(Column.META, "quorum-voter".getBytes(StandardCharsets.US_ASCII)))
                .as("a stored permit")
                .isNull();
    }

    private void lie() {
        world.runFor(100);
        answer(founder);
    }

    private void answer(ScriptedValidator validator) {
        tell(validator, ConsensusMessages.answer(node.height(), node.slot()));
    }

    /** The founder proposes a block in the slot, and one more validator notarizes it. */
    private boolean votesToFinalize(long millisAhead, ScriptedValidator supporter) {
        Block block = founder.block(node, new Proposal(slot, false), millisAhead, List.of());
        VoteStatement notarize = ScriptedValidator.statement(node, slot, VoteKind.NOTARIZE, block.hash());
        founder.takeHeard();
        tell(founder, ScriptedValidator.whole(block), ConsensusMessages.votes(founder.sign(notarize)));
        tell(supporter, ConsensusMessages.votes(supporter.sign(notarize)));
        VoteStatement finalize = ScriptedValidator.statement(node, slot, VoteKind.FINALIZE, block.hash());
        return founder.takeHeard().stream()
                .flatMap(message -> ConsensusMessages.votesIn(message).stream())
                .anyMatch(vote -> vote.validator().equals(node.key().key())
                        && vote.statement().equals(finalize));
    }

    /** Finalizes blocks with the ballot for a key until it is a validator. The node then hears true positions. */
    private void add(PublicKey key) {
        while (!node.validators().contains(key)) {
            others.forEach(this::answer);
            var epoch = node.epoch();
            long height = node.height();
            boolean isCheckpoint = node.chain().genesis().isCheckpoint(height + 1);
            boolean endsEpoch = !isCheckpoint
                    && epoch.ballots().size() + 1 >= epoch.validators().quorum()
                    && !epoch.ballots().containsKey(epoch.validators().leader(node.slot()));
            Block draft = founder.block(node, new Proposal(node.slot(), endsEpoch), 0, List.of());
            Block block = isCheckpoint ? draft : draft.withHeader(draft.header().withStateRoot(Hash.of(key.toBytes())));
            happen(
                    ConsensusMessages.certificates(certificate(node.slot(), VoteKind.FINALIZE, block.hash())),
                    ScriptedValidator.whole(block));
            assertThat(node.height()).isEqualTo(height + 1);
        }
        others.forEach(this::answer);
    }

    private Certificate certificate(long inSlot, VoteKind kind, BlockHash block) {
        VoteStatement statement = ScriptedValidator.statement(node, inSlot, kind, block);
        return Certificate.of(
                others.stream()
                        .filter(other -> node.validators().contains(other.key()))
                        .map(other -> other.sign(statement))
                        .toList(),
                node.epoch().validators());
    }

    private void happen(Message... messages) {
        history.add(messages);
        tell(honest, messages);
    }

    private void tell(ScriptedValidator sender, Message... messages) {
        sender.tell(node, messages);
        world.runFor(120);
    }
}
