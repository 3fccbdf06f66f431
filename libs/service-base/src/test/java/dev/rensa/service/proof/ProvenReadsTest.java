package dev.rensa.service.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.FalseAnswers;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.work.CompactTarget;
import dev.rensa.service.node.RemoteAssets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProvenReadsTest {

    private final AtomicLong clock = new AtomicLong();
    private final SigningNode node = new SigningNode("ours", true);
    private final SigningNode other = new SigningNode("ours", true);
    private Proofs proofs = proofs(TrustAnchor.NONE);

    @ParameterizedTest
    @ValueSource(ints = {0, 3_000})
    void shouldFollowChangesWithFewRequestsAlsoOnAPrunedNode(int base) {
        node.change(2).grow(1_900).change(3).change(1).grow(1_900).change(4).grow(1_900).base = base;
        ProvenReads reads = reads(node);

        assertThat(reads.status().height()).isEqualTo(5_704);
        assertThat(proofs.requestCount()).isLessThan(100);
        assertThat(page(reads, node, 3_100, 5)).hasSize(5);
        assertThat(reads.hashAt(3_803)).isEqualTo(node.hashAt(3_803));
    }

    @Test
    void shouldNeedNoRequestBesidesThatForANewBlock() {
        ProvenReads reads = reads(node);
        node.sendsCertifiedPages = true;
        reads.status();

        page(reads, node.change(2), 1, 1);
        page(reads, node.grow(1), 2, 1);

        assertThat(reads.status().height()).isEqualTo(2);
        assertThat(proofs.requestCount()).isZero();
    }

    @Test
    void shouldNotUseANodeForAMinuteAfterAForgedCertificate() {
        Certificate earlier = node.grow(1).certificates(1).getFirst();
        Certificate real = node.grow(1).certificates(2).getFirst();
        node.certificates.put(2L, new Certificate(real.statement(), real.signers(), earlier.signatures()));
        ProvenReads reads = reads(node);
        assertFails(reads, "no quorum");

        node.certificates.put(2L, real);
        assertFails(reads, "no quorum");
        assertThat(proofs.failingNodes()).containsExactly("node");

        clock.addAndGet(60_000);
        assertThat(reads.status().ready()).isTrue();
        assertThat(proofs.failingNodes()).isEmpty();
    }

    @Test
    void shouldRefuseFormerValidatorsThatHideTheirRemoval() {
        reads(node.grow(3).change(2).change(1)).status();

        assertFails(reads(other.grow(9)), "lacks the change of the validators in block 5");
    }

    @Test
    void shouldRefuseFormerValidatorsThatSignBeyondTheirRemoval() {
        ProvenReads reads = reads(node);
        reads.status();
        node.change(2).withFirstValidators().grow(3);

        assertThatThrownBy(() -> page(reads, node, 1, 4)).hasMessageContaining("ignores the change");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotLetFormerValidatorsRefuseANodeWithTheTrustedEpoch(boolean inventsRestore) {
        Hash epoch = node.grow(3).change(2).change(1).grow(3).validators.epochId(2);
        proofs = proofs(new TrustAnchor(Optional.empty(), Optional.of(epoch)));

        reads(inventsRestore ? other.restore(0).grow(1) : other.change(3)).status();

        assertThat(reads(node).status().ready()).isTrue();
    }

    @Test
    void shouldFollowARestoreThatTakesAChangeBack() {
        ProvenReads reads = reads(node.grow(3).change(2).grow(3));
        reads.status();

        node.restore(3).grow(9);

        assertThat(reads.status().height()).isEqualTo(12);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetOnlyAnOwnNodeTakeBackTheChangeThatASilentNodeHasProven(boolean isOwn) {
        proofs.trust(_ -> isOwn);
        reads(other.grow(3).change(2).grow(3)).status();
        ProvenReads restored = reads(node.grow(3).restore(3).grow(9));
        assertFails(restored, "lacks the change");

        clock.addAndGet(10_000);

        if (isOwn) {
            assertThat(restored.status().height()).isEqualTo(12);
        } else {
            assertFails(restored, "lacks the change");
        }
    }

    @Test
    void shouldRefuseTheLongerHistoryThatARestoreGaveUp() {
        ProvenReads lost = reads(other.grow(9));
        lost.status();

        assertThat(reads(node.grow(3).restore(3).grow(1)).status().ready()).isTrue();

        assertFails(lost, "a restore gave up");
    }

    @Test
    void shouldRefuseItsOnlyNodeByAnAnchor() {
        String hash = node.grow(9).chain.get(3).hash().toHex();
        for (String block : List.of("3:" + hash + ":1000000", "4:" + hash)) {
            proofs = proofs(TrustAnchor.parse("", Optional.of(block), Optional.empty()));
            assertFails(reads(node), "contradicts the trusted block");
        }

        String epoch = other.change(2).validators.epochId(1).toHex();
        proofs = proofs(TrustAnchor.parse("", Optional.of("3:" + hash), Optional.of(epoch)));
        ProvenReads reads = reads(node);
        assertThat(reads.status().ready()).isFalse();
        assertThatThrownBy(() -> page(reads, node, 9, 1)).hasMessageContaining("trusted epoch");
        node.change(2).grow(1);
        assertThat(reads.status().ready()).isTrue();
    }

    @Test
    void shouldGiveNoBlockThatAnotherGenesisProves() {
        SigningNode foreign = new SigningNode("theirs", true).grow(1);
        ProvenReads reads = reads(foreign);
        reads.status();

        assertThatThrownBy(() -> page(reads, foreign, 1, 1)).hasMessageContaining("not on the network");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountWorkItselfAndRefuseAHeaderWithoutIt(boolean namesEasierTarget) {
        SigningNode miner = new SigningNode("mined", false).grow(2_500);
        ProvenReads reads = reads(miner);
        assertThat(reads.status().work()).isEqualTo("5002");

        BlockHeader usual = miner.next(Hash.ZERO);
        CompactTarget target = namesEasierTarget ? QuorumRules.TARGET : usual.target();
        miner.chain.add(LongStream.range(0, 100)
                .mapToObj(nonce -> new BlockHeader(
                        usual.height(), usual.parent(), Hash.ZERO, Hash.ZERO, 0, target, PublicKey.ZERO, nonce))
                .filter(header -> target.isMetBy(header.hash()) == namesEasierTarget)
                .findFirst()
                .orElseThrow());
        miner.grow(3);

        assertFails(reads, "block 2501 lacks the required work");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1_000, 1_001, 5_490})
    void shouldGiveAMinedBlockOnlyIfItsBranchHasTheWorkOfTheTip(int height) {
        SigningNode miner = new SigningNode("mined", false).grow(5_500);
        proofs.serve(() -> Optional.of(miner.genesis.networkHash()));
        ProvenReads reads = reads(miner);
        reads.status();
        assertThat(page(reads, miner, height, 1)).hasSize(1);

        List<BlockHeader> later = List.copyOf(miner.chain.subList(height + 1, 5_501));
        miner.chain.subList(height, 5_501).clear();
        miner.grow(1).chain.addAll(later);
        assertThatThrownBy(() -> page(reads, miner, height, 1)).hasMessageContaining("not in the chain of its tip");

        miner.chain.subList(height + 1, 5_501).clear();
        assertThatThrownBy(() -> reads.hashAt(height)).hasMessageContaining("not in the chain of its tip");

        miner.grow(5_501 - height);
        assertThat(reads.hashAt(height)).isEqualTo(miner.hashAt(height));
    }

    @Test
    void shouldRefuseAMinedBlockWhileItIsFromTheFuture() {
        SigningNode miner = new SigningNode("mined", false).grow(3);
        proofs = new Proofs(TrustAnchor.NONE, WorkRule.withClock(clock::get), clock::get);
        ProvenReads reads = reads(miner);
        clock.set(miner.chain.getLast().timestampMillis() - 600_001);
        assertFails(reads, "block 3 is over ten minutes ahead");

        clock.incrementAndGet();
        assertThat(reads.status().height()).isEqualTo(3);
    }

    private static void assertFails(ProvenReads reads, String why) {
        assertThatThrownBy(reads::status).isInstanceOf(UnprovenException.class).hasMessageContaining(why);
    }

    private static List<Block> page(ProvenReads reads, SigningNode source, long from, int limit) {
        return reads.page(from, limit, () -> source.blocks(from, limit));
    }

    private ProvenReads reads(SigningNode source) {
        RemoteAssets unused = FalseAnswers.of(RemoteAssets.class, source, (_, answer) -> answer);
        return new ProvenReads("node", source, unused, proofs);
    }

    private Proofs proofs(TrustAnchor anchor) {
        Proofs fresh = new Proofs(anchor, WorkRule.PROTOCOL, clock::get);
        fresh.serve(() -> Optional.of(node.genesis.networkHash()));
        return fresh;
    }
}
