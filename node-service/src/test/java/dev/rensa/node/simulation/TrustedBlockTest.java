package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.ConsensusMessages;
import dev.rensa.node.quorum.finality.TrustedBlock;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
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

        fresh.announce(first);
        fresh.world.runFor(2_000);

        assertThat(node.core().progress().ready()).isTrue();
    }

    private static void grow(LoneValidator scene, int blocks, long aheadMillis) {
        for (int i = 0; i < blocks; i++) {
            scene.announce(scene.block(aheadMillis, List.of()));
        }
    }

    /** Announces a chain and answers the requests for its headers, a few at a time. */
    private void serve(LoneValidator source, ScriptedValidator peer, Runnable afterEachPage) {
        Chain chain = source.node.chain();
        peer.tell(
                node,
                new Message.AnnounceTip(chain.head().header(), chain.head().work()));
        for (int round = 0; round < 10; round++) {
            for (Message message : peer.takeHeard()) {
                if (message instanceof Message.GetHeaders(List<BlockHash> locator)) {
                    List<BlockHeader> page = chain.headersAfter(locator, PAGE);
                    Certificate[] proofs = source.node.certificatesFor(page).toArray(Certificate[]::new);
                    peer.tell(node, ConsensusMessages.certificates(proofs), new Message.Headers(page));
                    afterEachPage.run();
                }
            }
        }
    }
}
