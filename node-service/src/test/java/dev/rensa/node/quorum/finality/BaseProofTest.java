package dev.rensa.node.quorum.finality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.BaseRules.ProvenBase;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.maintenance.FinalChain;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Proposal;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.receipt.Receipt;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The founder is a quorum until block 7 adds a second validator. Checkpoints are five blocks apart. */
public class BaseProofTest {

    private static final PublicKey CANDIDATE = PublicKey.fromHex("55".repeat(32));

    private final FinalChain real = chain().grow(6).addValidator();
    private final FinalChain joiner = chain();

    @Test
    void shouldGiveAJoinerTheValidatorsAndBallotsOfTheCheckpoint() {
        EpochState expected = real.grow(1).vote(CANDIDATE).grow(1).consensus().state();
        real.grow(5);

        joiner.chain().installer().beginAt(verify(prove(10, 0)).orElseThrow());

        assertThat(expected.ballots()).containsValue(CANDIDATE);
        assertThat(joiner.consensus().state()).isEqualTo(expected);
        assertThat(joiner.consensus().epochs()).isEqualTo(real.consensus().epochs());
        assertThat(joiner.chain().bestHeader().work())
                .isEqualTo(real.chain().bestAt(10).orElseThrow().work());
    }

    @Test
    void shouldProveNothingUnderEarlierRules() {
        assertThat(new FinalChain("base", RulesVersion.ASSETS).grow(15).chain().proveBase(10, 0))
                .isEmpty();
    }

    @Test
    void shouldRefuseAHeaderWithAWrongSeal() {
        BlockHeader sealed = real.grow(3).draft(1, false).header();
        BlockHeader unsealed = sealed.withStateRoot(Hash.ZERO);
        real.consensus().offer(List.of(real.certify(unsealed)));

        assertThat(real.chain().acceptHeaders(List.of(unsealed), 0).toString()).contains("wrong seal");
    }

    @Test
    void shouldLeadToATrustedBlockOfAnyHeight() {
        real.grow(17);

        for (long height = 1; height <= 24; height++) {
            trust(real, height);
            assertThat(verify(prove(15, height))).as("block %d", height).isPresent();
            // A proof for no trusted block ends with block 16.
            assertThat(verify(prove(15, 0)).isPresent()).isEqualTo(height == 16);
            joiner.consensus().trust(new TrustedBlock(height, BlockHash.ZERO));
            assertThat(verify(prove(15, height))).isEmpty();
        }
    }

    @Test
    void shouldNoticeEveryChangedByte() {
        real.grow(1).vote(CANDIDATE).grow(4).vote(CANDIDATE).grow(6);
        trust(real, 12);
        byte[] intact = prove(15, 12);

        for (int i = 0; i < intact.length; i++) {
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            assertThat(isAccepted(changed)).as("byte %d", i).isFalse();
        }
        assertThat(isAccepted(intact)).isTrue();
    }

    @Test
    void shouldNotLetAFormerQuorumHideAChangeBeforeTheTrustedBlock() {
        real.grow(13);
        FinalChain forged = chain().grow(20);
        assertThat(isAccepted(withWayTo(forged, 0)))
                .as("without a trusted block")
                .isTrue();

        // The change lies between the seal and the first block, and before the seal of the second.
        for (long height : List.of(8L, 12L)) {
            trust(real, height);
            assertThat(isAccepted(withWayTo(forged, height)))
                    .as("block %d", height)
                    .isFalse();
        }
    }

    @Test
    void shouldNotTakeACheckpointForAChange() {
        // Such a change would be neither under the seal of block 6, nor among the headers after it.
        FinalChain forged = chain().grow(4);
        BlockHeader header = forged.draft(1, false)
                .header()
                .withStateRoot(Hash.of(CANDIDATE.toBytes()))
                .withNonce(new Proposal(5, true).toNonce());
        List<Receipt.Change> changes = List.of(new Receipt.Change(header, forged.certify(header)));
        byte[] proof =
                new BaseProof(changes, headers(real.grow(4), 10, 11), Optional.empty(), Optional.empty()).toBytes();

        assertThatThrownBy(() -> verify(proof)).hasMessageContaining("block 5 did not change the validators");
    }

    @Test
    void shouldNotTakeTheSameChangeFromALostHistory() {
        FinalChain lost = chain().grow(7).addValidator();
        BlockHeader end = lost.chain().head().header();
        List<Receipt.Change> changes = List.of(
                new Receipt.Change(end, lost.consensus().certificate(end.hash()).orElseThrow()));
        byte[] proof =
                new BaseProof(changes, headers(real.grow(4), 10, 11), Optional.empty(), Optional.empty()).toBytes();

        assertThatThrownBy(() -> verify(proof)).hasMessageContaining("block 11 does not seal");
    }

    @Test
    void shouldFollowASealWhoseChangeLiesInAnEarlierPageThatIsNotStored() {
        real.grow(4);
        joiner.consensus().offer(real.source().certificates(1));

        Consensus.Step first =
                joiner.consensus().position().follow(headers(real, 1, 8).headers());

        assertThat(first.position().follow(headers(real, 9, 11).headers()).rejection())
                .isEmpty();
    }

    @Test
    void shouldNoticeARestoreThatMayHaveGivenUpItsBlocks() {
        FinalChain restored = chain().grow(6).addValidator();
        TrustedBlock point = TrustedBlock.restoredAt(restored.chain().head().header(), Instant.ofEpochSecond(9));
        restored.consensus().trust(point);
        byte[] proof = restored.grow(13).chain().proveBase(15, 0).orElseThrow();
        ProvenBase base = verify(proof).orElseThrow();

        assertThat(base.followsUnknownRestore(8)).isTrue();
        joiner.consensus().trust(point);
        assertThat(base.followsUnknownRestore(7)).isFalse();
    }

    @Test
    void shouldRefuseACheckpointThatARestoreHasGivenUp() {
        TrustedBlock restored = TrustedBlock.restoredAt(real.chain().head().header(), Instant.ofEpochSecond(9));
        FinalChain survivor = chain().grow(6).addValidator().grow(13);
        real.consensus().trust(restored);
        real.grow(13);
        joiner.consensus().trust(restored);

        assertThat(verify(survivor.chain().proveBase(15, 7).orElseThrow())).isEmpty();
        assertThat(verify(prove(15, 7))).isPresent();
    }

    @Test
    void shouldMoveARunningNodeOnlyForItsOwnValidatorsAndLaterSlots() {
        byte[] ofFormerQuorum = chain().grow(20).chain().proveBase(15, 0).orElseThrow();
        byte[] later =
                chain().grow(6).addValidator().grow(13).chain().proveBase(15, 0).orElseThrow();

        assertThat(mayBeginAt(ofFormerQuorum)).isFalse();
        assertThat(mayBeginAt(later)).isTrue();
        real.skip(100).grow(1);
        assertThat(mayBeginAt(later)).isFalse();
    }

    private boolean mayBeginAt(byte[] proof) {
        return real.chain()
                .installer()
                .mayBeginAt(real.consensus().bases().verify(proof).orElseThrow());
    }

    /** A checkpoint of a forged chain, with the true headers that lead to a trusted block. */
    private byte[] withWayTo(FinalChain forged, long trusted) {
        SealedHeaders base = headers(forged, 15, 16);
        return new BaseProof(
                        List.of(),
                        base,
                        forged.consensus().certificate(base.last().hash()),
                        Optional.of(trusted).filter(it -> it > 0).map(it -> headers(real, it - it % 5, it)))
                .toBytes();
    }

    private static SealedHeaders headers(FinalChain node, long first, long last) {
        return new SealedHeaders(
                Map.of(),
                LongStream.rangeClosed(first, last)
                        .mapToObj(height ->
                                node.chain().bestAt(height).orElseThrow().header())
                        .toList());
    }

    private void trust(FinalChain node, long height) {
        joiner.consensus()
                .trust(new TrustedBlock(
                        height, node.chain().canonicalHash(height).orElseThrow()));
    }

    private byte[] prove(long checkpoint, long trusted) {
        return real.chain().proveBase(checkpoint, trusted).orElseThrow();
    }

    private Optional<ProvenBase> verify(byte[] proof) {
        return joiner.consensus().bases().verify(proof);
    }

    private boolean isAccepted(byte[] proof) {
        try {
            return verify(proof).isPresent();
        } catch (MalformedException e) {
            return false;
        }
    }

    private static FinalChain chain() {
        return new FinalChain("base", RulesVersion.REFUNDS);
    }
}
