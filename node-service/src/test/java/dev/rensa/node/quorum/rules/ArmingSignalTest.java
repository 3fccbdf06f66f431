package dev.rensa.node.quorum.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The bytes of a signal as docs/internals/protocol.md lays them out. */
class ArmingSignalTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final BlockHash NETWORK = BlockHash.fromHex("07".repeat(32));
    private static final String CONTENT = "00000002" + "0000019b76daa800";

    @Test
    void shouldKeepItsLayoutAndWhatItSigns() {
        try (PrivateKey key = PrivateKey.of(HEX.parseHex("03".repeat(32)))) {
            byte[] message = Sha256.taggedHash("rensa/armed", HEX.parseHex(NETWORK.toHex() + CONTENT));
            Signature signature = Schnorr.sign(key, message, new byte[32]);
            byte[] bytes = HEX.parseHex(key.publicKey().toHex() + CONTENT + signature.toHex());

            ArmingSignal signal = ByteReader.decodeAll(bytes, ArmingSignal::read);

            assertThat(signal).isEqualTo(new ArmingSignal(key.publicKey(), 2, 1_767_225_600_000L, signature));
            assertThat(signal.isSignedFor(NETWORK)).isTrue();
            assertThat(signal.isSignedFor(BlockHash.ZERO)).isFalse();
        }
    }
}
