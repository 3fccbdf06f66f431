package dev.rensa.node.simulation;

import static dev.rensa.node.simulation.ScriptedValidator.under;
import static dev.rensa.protocol.block.RulesVersion.ASSETS;
import static dev.rensa.protocol.block.RulesVersion.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.mempool.Admission;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.node.quorum.ConsensusRole;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node of a network that has switched to rules which this program does not know. */
class UnknownRulesTest {

    private final LoneValidator scene = new LoneValidator(NEWEST);
    private final SimulatedNode node = scene.node;

    @Test
    void shouldStopAtACertifiedHeaderAlsoAfterARestart() {
        scene.announce(scene.block());
        // The body breaks today's rules, and may be valid under the next ones.
        scene.announce(under(
                NEWEST + 1, scene.block(0, List.of(Mischief.forge(scene.peer.payment(node, Amount.ofMon(1)))))));
        assertStopped(node, 1);

        node.kill();
        node.start();
        scene.answerAll();
        scene.announce(laterBlock());
        assertThat(node.chain().bestHeader().height()).isEqualTo(2);
        assertStopped(node, 1);
    }

    private Block laterBlock() {
        BlockHeader parent = node.chain().bestHeader().header();
        return new Block(childOf(parent, NEWEST + 1, Proposal.of(parent).slot() + 1), List.of());
    }

    @Test
    void shouldGoOnAfterAnUncertifiedHeader() {
        Block block = under(NEWEST + 1, scene.block());
        scene.tell(scene.peer, new Message.AnnounceTip(block.header(), ScriptedValidator.workAt(1)));
        assertThat(scene.votesFor(block)).isFalse();
        long slot = node.slot();
        scene.decide(slot, VoteKind.NOTARIZE, block.hash());
        assertThat(scene.hasVoted(slot, VoteKind.FINALIZE, block.hash())).isFalse();
        scene.decide(slot, VoteKind.SKIP, BlockHash.ZERO);

        assertThat(scene.votesFor(scene.block())).isTrue();
        assertThat(node.core().progress().ready()).isTrue();
    }

    @Test
    void shouldRefuseAHeaderThatSkipsAVersion() {
        scene.announce(under(NEWEST + 2, scene.block()));

        assertThat(node.chain().bestHeader().height()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {ASSETS, NEWEST})
    void shouldDisconnectWithoutABanWhereBlocksAreMined(int rules) {
        SimulatedNode miner = new World(1).addNode(Mischief.NONE);
        ScriptedPeer peer = new ScriptedPeer(miner, 1, miner.chain().head());

        peer.says(new Message.AnnounceTip(
                childOf(miner.chain().head().header(), rules, 1),
                miner.chain().head().work()));

        assertThat(peer.goodbye()).hasValue(RejectionReason.UNKNOWN_VERSION);
        assertThat(peer.blames()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStopWhileItCatchesUp(boolean joinsFromSnapshot) {
        SimulatedNode late = joinsFromSnapshot ? scene.world.addJoiner() : scene.world.addNode(Mischief.NONE);
        List<BlockHeader> headers = new ArrayList<>(List.of(node.chain().head().header()));
        for (int height = 1; height <= 40; height++) {
            headers.add(childOf(headers.getLast(), height < 5 ? NEWEST : NEWEST + 1, height));
        }
        Message certificate = ConsensusMessages.certificates(scene.certificate(
                scene.statement(40, VoteKind.FINALIZE, headers.getLast().hash())));

        node.kill();

        scene.peer.tell(late, certificate, new Message.AnnounceTip(headers.getLast(), ScriptedValidator.workAt(40)));
        scene.peer.tell(late, certificate, new Message.Headers(headers.subList(1, 41)));

        assertStopped(late, 0);
    }

    private static BlockHeader childOf(BlockHeader parent, int rules, long slot) {
        Hash stateRoot = (parent.height() + 1) % 8 == 0 ? Hash.of(parent.hash().toBytes()) : Hash.ZERO;
        return new BlockHeader(
                rules,
                parent.height() + 1,
                parent.hash(),
                Block.transactionsRoot(List.of()),
                stateRoot,
                parent.timestampMillis() + 1,
                parent.target(),
                Money.miner(0),
                new Proposal(slot, false).toNonce());
    }

    private void assertStopped(SimulatedNode stopped, long height) {
        scene.world.runFor(25_000);
        List<Admission> admissions = new ArrayList<>();
        stopped.core().submit(List.of(scene.peer.payment(stopped, Amount.ofMon(1))), admissions::addAll);
        ConsensusRole role = stopped.quorum().orElseThrow().role();

        assertThat(stopped.height()).isEqualTo(height);
        assertThat(stopped.core().progress().ready()).isFalse();
        assertThat(admissions).singleElement().isInstanceOf(Admission.Refused.class);
        assertThat(role.isVoting()).isFalse();
        assertThat(role.standstill().map(StandstillView::text))
                .get()
                .asString()
                .contains("a release that knows rules " + (NEWEST + 1));
        assertThat(scene.peer.points()).isZero();
        assertThat(scene.peer.takeHeard())
                .noneMatch(message -> message instanceof Message.GetBodies || message instanceof Message.GetStateRoots)
                .allMatch(message -> ConsensusMessages.votesIn(message).isEmpty());
    }
}
