package dev.rensa.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class CachingVerifierTest {

    private static final byte[] MESSAGE = new byte[32];

    private final SignatureVerifier verifier = SignatureVerifier.forOneThread();

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFindTheFunctionsOfTheLibrary() {
        assertThat(verifier).isInstanceOf(CachingVerifier.class);
    }

    @Test
    void shouldFollowThePublishedVectorsForNewAndCachedKeys() {
        for (int pass = 0; pass < 2; pass++) {
            for (SchnorrTest.Row row : SchnorrTest.rowsWithinTheBinding()) {
                assertThat(verifier.verify(
                                PublicKey.fromHex(row.publicKey()),
                                row.messageBytes(),
                                Signature.fromHex(row.signature())))
                        .as(row.toString())
                        .isEqualTo(row.valid());
            }
        }
    }

    /** About half of the other keys are not on the curve. */
    @Test
    void shouldNotConfuseKeysOfOneSlot() {
        PrivateKey key = PrivateKey.of(Sha256.hash(MESSAGE));
        Signature signature = Schnorr.sign(key, MESSAGE, new byte[32]);

        for (int change = 1; change < 256; change++) {
            byte[] other = key.publicKey().toBytes();
            other[31] ^= (byte) change;

            assertThat(verifier.verify(key.publicKey(), MESSAGE, signature)).isTrue();
            assertThat(verifier.verify(PublicKey.of(other), MESSAGE, signature)).isFalse();
            assertThat(verifier.verify(PublicKey.of(other), MESSAGE, signature)).isFalse();
        }
    }

    @Test
    void shouldRefuseAShortMessage() {
        assertThatThrownBy(() -> verifier.verify(PublicKey.ZERO, new byte[31], Signature.of(new byte[64])))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
