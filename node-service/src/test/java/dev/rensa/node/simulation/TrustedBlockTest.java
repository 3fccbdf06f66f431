package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.node.snapshot.SnapshotProgress;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A new node, and somebody who has the keys of the first validators. */
class TrustedBlockTest {
    private static final int PAGE = 3;

    private final LoneValidator real = new LoneValidator();
    private final LoneValidator fresh = new LoneValidator();
    private final SimulatedNode node = fresh.node;

    @Test
    void shouldStoreNothingOfAChainWithoutTheTrustedBlock() {
        grow(real, 8, 0);
        node.trust(new TrustedBlock(7, real.node.chain().canonicalHash(7).orElseThrow()));
        LoneValidator forged = new LoneValidator();

        grow(forged, 1, 5);
        fresh.announce(
                forged.node.chain().block(forged.node.chain().head().hash()).orElseThrow());
        grow(forged, 8, 5);
        serve(forged, fresh.others.getLast(), () -> {});

        assertThat(node.chain().bestHeader().height()).isZero();
        assertThat(fresh.others.getLast().points()).isEqualTo(100);
    }

    @Test
    void shouldFollowAGrowingChainWithTheTrustedBlock() {
        grow(real, 7, 0);
        node.trust(new TrustedBlock(7, real.node.chain().canonicalHash(7).orElseThrow()));
        AtomicInteger pages = new AtomicInteger();

        serve(real, fresh.peer, () -> grow(real, pages.incrementAndGet() == 3 ? 1 : 0, 0));

        assertThat(node.chain().bestHeader()).isEqualTo(real.node.chain().head());
        assertThat(fresh.peer.points()).isZero();
    }

    @Test
    void shouldBeReadyOnlyWithTheTrustedBlock() {
        grow(real, 1, 0);
        Block first = real.node.chain().block(real.node.chain().head().hash()).orElseThrow();
        node.trust(new TrustedBlock(1, first.hash()));
        fresh.world.runFor(2_000);
        assertThat(node.core().progress().ready()).isFalse();
        assertThat(node.core().progress().belowTrustedBlock(1)).get(STRING).contains("lacks block 1", "No peer offers");

        fresh.announce(first);
        fresh.world.runFor(2_000);

        assertThat(node.core().progress().ready()).isTrue();
        assertThat(node.core().progress().belowTrustedBlock(1)).isEmpty();
    }

    @Test
    void shouldBanAPeerWhoseHeadersOnTheWayHaveNoCertificate() {
        grow(real, 7, 0);
        node.trust(new TrustedBlock(7, real.node.chain().canonicalHash(7).orElseThrow()));
        announce(real, fresh.peer);

        fresh.peer.tell(
                node,
                new Message.Headers(real.node.chain().headersAfter(node.chain().locator(), PAGE)));

        assertThat(fresh.peer.points()).isEqualTo(100);
    }

    @Test
    void shouldSearchWithTheFastestPeerAndContinueAfterALostConnection() {
        grow(real, 10, 0);
        node.trust(new TrustedBlock(10, real.node.chain().canonicalHash(10).orElseThrow()));
        ScriptedValidator slower = fresh.others.getLast();
        announce(real, fresh.peer);
        announce(real, slower);

        assertThat(sendPage(real, fresh.peer)).containsExactly(1L, 2L, 3L);
        assertThat(sendPage(real, slower)).containsExactly(1L, 2L, 3L);
        assertThat(sendPage(real, slower)).isEmpty();
        assertThat(node.core().progress().belowTrustedBlock(10)).get(STRING).contains("is checking");
        assertThat(sendPage(real, fresh.peer)).containsExactly(4L, 5L, 6L);
        fresh.peer.leave(node);
        fresh.peer.takeHeard();
        announce(real, fresh.peer);

        assertThat(sendPage(real, fresh.peer)).containsExactly(7L, 8L, 9L);
    }

    @Test
    void shouldSayThatItSearchesAfterALateAnswer() {
        grow(real, 7, 0);
        node.trust(new TrustedBlock(7, real.node.chain().canonicalHash(7).orElseThrow()));
        announce(real, fresh.peer);
        fresh.world.runFor(6_000);

        assertThat(sendPage(real, fresh.peer)).containsExactly(1L, 2L, 3L);

        assertThat(node.core().progress().belowTrustedBlock(7)).get(STRING).contains("is checking");
    }

    @Test
    void shouldNotGiveUpASnapshotWhileItSearches() {
        SimulatedNode joiner = fresh.world.addJoiner();
        joiner.trust(new TrustedBlock(1, BlockHash.ZERO));

        fresh.world.runFor(20_000);

        assertThat(joiner.core().snapshot().state()).isEqualTo(SnapshotProgress.State.CHOOSING);
    }

    @Test
    void shouldReportADeepForkOnlyWithACertificate() {
        World world = World.ofValidators(1, 4).limitReorganisations(1);
        SimulatedNode follower = world.addNode(Mischief.NONE);
        LoneValidator other = new LoneValidator();
        grow(real, 4, 0);
        grow(other, 6, 5);
        ScriptedValidator honest = new ScriptedValidator(world, Money.key(1));
        for (BlockHeader header :
                real.node.chain().headersAfter(follower.chain().locator(), 4)) {
            honest.tell(
                    follower,
                    certificates(real, List.of(header)),
                    ScriptedValidator.whole(
                            real.node.chain().block(header.hash()).orElseThrow()));
            world.runFor(200);
        }
        assertThat(follower.height()).isEqualTo(4);
        List<BlockHeader> fork =
                other.node.chain().headersAfter(follower.chain().locator(), 6);
        Message tip = new Message.AnnounceTip(
                fork.getLast(), other.node.chain().head().work());

        ScriptedValidator inventor = new ScriptedValidator(world, Money.key(2));
        inventor.tell(follower, tip, new Message.Headers(fork));
        assertThat(inventor.points()).isEqualTo(100);
        assertThat(follower.refusedBranches()).isZero();

        honest.tell(follower, tip, certificates(other, fork), new Message.Headers(fork));
        assertThat(honest.points()).isZero();
        assertThat(follower.refusedBranches()).isOne();
    }

    private static void grow(LoneValidator scene, int blocks, long aheadMillis) {
        for (int i = 0; i < blocks; i++) {
            scene.announce(scene.block(aheadMillis, List.of()));
        }
    }

    /** Announces a chain and answers the requests for its headers, a few at a time. */
    private void serve(LoneValidator source, ScriptedValidator peer, Runnable afterEachPage) {
        announce(source, peer);
        for (int round = 0; round < 10 && !sendPage(source, peer).isEmpty(); round++) {
            afterEachPage.run();
        }
    }

    private void announce(LoneValidator source, ScriptedValidator peer) {
        Chain chain = source.node.chain();
        peer.tell(
                node,
                new Message.AnnounceTip(chain.head().header(), chain.head().work()));
    }

    /** Answers the open request, if there is one. Returns the heights that it has sent. */
    private List<Long> sendPage(LoneValidator source, ScriptedValidator peer) {
        for (Message message : peer.takeHeard()) {
            if (message instanceof Message.GetHeaders(List<BlockHash> locator)) {
                List<BlockHeader> page = source.node.chain().headersAfter(locator, PAGE);
                peer.tell(node, certificates(source, page), new Message.Headers(page));
                return page.stream().map(BlockHeader::height).toList();
            }
        }
        return List.of();
    }

    private static Message certificates(LoneValidator source, List<BlockHeader> headers) {
        return ConsensusMessages.certificates(
                source.node.certificatesFor(headers).toArray(Certificate[]::new));
    }
}
