package dev.rensa.protocol.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateTest {
    private static final BlockHash NETWORK = BlockHash.of(Sha256.hash(new byte[] {1}));
    private static final BlockHash BLOCK = BlockHash.of(Sha256.hash(new byte[] {2}));
    private static final BlockHash OTHER = BlockHash.of(Sha256.hash(new byte[] {3}));

    private final Signers signers = Signers.of(4);
    private final Validators validators = signers.validators();
    private final Certificate certificate = signers.finalize(0, 7, BLOCK, NETWORK, 3);

    @Test
    void shouldProveWhatAQuorumSigned() {
        assertThat(certificate.isValid(validators, NETWORK)).isTrue();
        assertThat(certificate.votes(validators)).hasSize(3).allMatch(vote -> vote.isSignedFor(NETWORK));
        assertThat(ByteReader.decodeAll(certificate.toBytes(), Certificate::read))
                .isEqualTo(certificate);
    }

    @Test
    void shouldProveNothingElsewhere() {
        assertThat(certificate.isValid(validators, OTHER)).isFalse();
        assertThat(certificate.isValid(Signers.of(5).validators(), NETWORK)).isFalse();
        assertThat(signers.finalize(0, 7, BLOCK, NETWORK, 2).isValid(validators, NETWORK))
                .isFalse();
    }

    @Test
    void shouldCountEachSignerOnce() {
        List<Signature> twice = new ArrayList<>(certificate.signatures());
        twice.set(1, twice.get(0));
        List<Signature> swapped = new ArrayList<>(certificate.signatures());
        Collections.swap(swapped, 0, 1);

        assertThat(with(certificate.signers(), twice)).isFalse();
        assertThat(with(certificate.signers(), swapped)).isFalse();
        assertThat(with(certificate.signers() | 1L << 40, certificate.signatures()))
                .isFalse();
        assertThat(with(0b11, certificate.signatures())).isFalse();
    }

    private boolean with(long bits, List<Signature> signatures) {
        return new Certificate(certificate.statement(), bits, signatures).isValid(validators, NETWORK);
    }

    @ParameterizedTest
    @CsvSource({
        "NOTARIZE, NOTARIZE, true",
        "FINALIZE, FINALIZE, true",
        "FINALIZE, SKIP, true",
        "NOTARIZE, SKIP, false",
        "NOTARIZE, FINALIZE, false"
    })
    void shouldTellWhichVotesContradictEachOther(VoteKind one, VoteKind other, boolean contradict) {
        Vote first = vote(one, 7, BLOCK);
        Vote second = vote(other, 7, OTHER);

        assertThat(first.contradicts(second)).isEqualTo(contradict);
        assertThat(second.contradicts(first)).isEqualTo(contradict);
        assertThat(first.contradicts(first)).isFalse();
        assertThat(first.contradicts(vote(other, 8, OTHER))).isFalse();
    }

    private static Vote vote(VoteKind kind, long slot, BlockHash block) {
        BlockHash named = kind == VoteKind.SKIP ? BlockHash.ZERO : block;
        return Vote.sign(new VoteStatement(Hash.ZERO, slot, kind, named), NETWORK, Signers.key(0));
    }
}
