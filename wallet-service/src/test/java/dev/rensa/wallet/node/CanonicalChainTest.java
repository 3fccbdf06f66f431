package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.time.Clock;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is known of the chain when the best node joined from a snapshot. */
class CanonicalChainTest {

    private final FakeChain chain = FakeChain.development();
    private final FakeNode joined = new FakeNode("http://joined", chain);
    private final FakeNode full = new FakeNode("http://full", chain);
    private Transaction early;
    private Transaction late;
    private Transaction never;

    @BeforeEach
    void mine() {
        PrivateKey sender = PrivateKey.of(new byte[] {
            1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1
        });
        chain.fund(sender.publicKey(), 100);
        early = transaction(sender, 0);
        late = transaction(sender, 1);
        never = transaction(sender, 2);
        chain.submit(List.of(early));
        chain.mine(10);
        joined.joinFromSnapshot();
        chain.submit(List.of(late));
        chain.mine(5);
    }

    @Test
    void shouldReadOldBlocksFromAnotherNode() {
        CanonicalChain reader = new CanonicalChain(joined, List.of(full));

        assertThat(reader.block(1)).contains(chain.block(1).orElseThrow());
        assertThat(reader.block(10)).contains(chain.block(10).orElseThrow());
        assertThat(reader.block(11)).contains(chain.block(11).orElseThrow());
        assertThat(reader.block(16)).isEmpty();
    }

    @Test
    void shouldTakeDeletedHeadersOnlyFromANodeThatSharesTheBase() {
        joined.setLacksHeaders(true);
        FakeChain fork = FakeChain.development();
        fork.mine(15);
        FakeNode elsewhere = new FakeNode("http://elsewhere", fork);
        FollowedBlock foreign = new FollowedBlock(1, fork.block(1).orElseThrow().hash());
        CanonicalChain helped = new CanonicalChain(joined, List.of(elsewhere, full));
        CanonicalChain alone = new CanonicalChain(joined, List.of(elsewhere));

        assertThat(helped.block(1)).isEqualTo(chain.block(1));
        assertThat(helped.has(foreign)).isFalse();
        assertThat(alone.has(foreign)).as("nothing contradicts it").isTrue();
        assertThat(alone.has(new FollowedBlock(16, foreign.hash()))).isFalse();
        assertThatThrownBy(() -> alone.block(1)).isInstanceOf(UnknownHistoryException.class);
        assertThat(alone.firstReadable(1, 15)).isEqualTo(11);
    }

    @Test
    void shouldFindTheForkAtEveryDepthAmongBlocksWithGaps() {
        List<Block> before = chain.blocks();
        for (int step = 1; step <= 4; step++) {
            NavigableMap<Long, FollowedBlock> known = new TreeMap<>();
            for (int height = 0; height <= 15; height += step) {
                known.put(
                        (long) height,
                        new FollowedBlock(height, before.get(height).hash()));
            }
            for (int depth = 0; depth <= 15; depth++) {
                chain.recall(before);
                chain.reorganise(depth);

                FollowedBlock fork = new CanonicalChain(joined, List.of())
                        .fork(
                                known.firstEntry().getValue(),
                                16,
                                height -> known.floorEntry(height).getValue());

                assertThat(fork).isEqualTo(known.floorEntry(15L - depth).getValue());
            }
        }
    }

    @Test
    void shouldAskOnceIfTheChainHasOnlyGrown() {
        LongFunction<FollowedBlock> known = height ->
                new FollowedBlock(height, chain.block(height).orElseThrow().hash());

        assertThat(new CanonicalChain(full, List.of()).fork(known.apply(0), 13, known))
                .isEqualTo(known.apply(13));
        assertThat(full.requests()).isEqualTo(1);
    }

    @Test
    void shouldNotKnowABlockThatNoNodeHas() {
        FakeNode down = new FakeNode("http://down", chain);
        down.setDown(true);
        CanonicalChain reader = new CanonicalChain(joined, List.of(down));

        assertThatThrownBy(() -> reader.block(10))
                .isInstanceOf(UnknownHistoryException.class)
                .hasMessageContaining("http://joined")
                .hasMessageContaining("block 10")
                .hasMessageContaining("snapshot");
        assertThat(reader.firstReadable(1, chain.height())).isEqualTo(11);
        assertThat(reader.block(16)).isEmpty();
    }

    @Test
    void shouldTakeNoBlockOfAnotherBranch() {
        FakeChain other = FakeChain.development();
        other.part();
        other.mine(20);
        CanonicalChain reader = new CanonicalChain(joined, List.of(new FakeNode("http://other", other)));

        assertThatThrownBy(() -> reader.block(5)).isInstanceOf(UnknownHistoryException.class);
        assertThatThrownBy(() -> reader.blockOf(early.id())).isInstanceOf(UnknownHistoryException.class);
    }

    @Test
    void shouldCallATransactionAbsentOnlyIfANodeWithEveryBlockSaysSo() {
        CanonicalChain alone = new CanonicalChain(joined, List.of());
        CanonicalChain helped = new CanonicalChain(joined, List.of(full));
        Block holder = chain.blockOf(early.id()).orElseThrow();

        assertThatThrownBy(() -> alone.blockOf(early.id())).isInstanceOf(UnknownHistoryException.class);
        assertThatThrownBy(() -> alone.blockOf(never.id())).isInstanceOf(UnknownHistoryException.class);
        assertThat(alone.blockOf(late.id())).isPresent();
        assertThat(helped.blockOf(early.id())).contains(new Node.BlockPosition(holder.height(), holder.hash()));
        assertThat(helped.blockOf(never.id())).isEmpty();
    }

    @Test
    void shouldNotBelieveThatATransactionIsAbsentWhereTheOtherNodeHasNoBlocksYet() {
        FakeChain behind = FakeChain.development();
        behind.fund(early.sender(), 100);
        behind.recall(chain.blocks().subList(0, 8));
        CanonicalChain reader = new CanonicalChain(joined, List.of(new FakeNode("http://behind", behind)));

        assertThatThrownBy(() -> reader.blockOf(never.id())).isInstanceOf(UnknownHistoryException.class);
        assertThat(reader.blockOf(early.id())).isPresent();
    }

    @Test
    void shouldAskNodesThatLagForOldBlocks() {
        FakeChain behind = FakeChain.development();
        behind.fund(early.sender(), 100);
        behind.recall(chain.blocks().subList(0, 8));
        behind.addWork(-1_000_000);
        FakeNode slow = new FakeNode("http://slow", behind);
        Nodes nodes = new Nodes(
                () -> List.of(slow, joined), new NodesPolicy(false, null, OwnNodes.FIRST, false), Clock.systemUTC());
        nodes.refresh();

        assertThat(nodes.usable()).containsExactly(joined);
        assertThat(nodes.chain().orElseThrow().block(7)).contains(chain.block(7).orElseThrow());
    }

    private Transaction transaction(PrivateKey sender, long nonce) {
        return TransferBody.of(
                        Genesis.networkId(chain.network()),
                        sender.publicKey(),
                        nonce,
                        PublicKey.fromHex("22".repeat(32)),
                        Amount.ofMon(1))
                .sign(sender, chain.network(), new byte[32]);
    }
}
