package dev.rensa.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuxiliaryCheckTest {

    /** The points of these keys have even and odd y, and so have those of the nonces. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldFindExactlyTheSignaturesWithSomeRandomness(int number) {
        try (PrivateKey key = PrivateKey.of(bytes(number));
                AuxiliaryCheck check = new AuxiliaryCheck(key)) {
            Map<Integer, AuxiliaryCheck.Fingerprint> signatures = new TreeMap<>();
            for (int message = 0; message < 150; message++) {
                Signature signature = Schnorr.sign(key, bytes(message), bytes(100 + message % 2));
                signatures.put(message, check.fingerprint(bytes(message), signature));
            }

            List<Integer> all = List.copyOf(signatures.keySet());
            assertThat(check.madeWith(bytes(100), all, signatures::get))
                    .hasSize(75)
                    .allMatch(each -> each % 2 == 0);
            assertThat(check.madeWith(bytes(102), all, signatures::get)).isEmpty();
        }
    }

    private static byte[] bytes(int number) {
        return Sha256.hash(new byte[] {(byte) number});
    }
}
