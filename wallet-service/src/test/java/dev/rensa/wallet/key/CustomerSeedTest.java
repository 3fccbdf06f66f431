package dev.rensa.wallet.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class CustomerSeedTest {

    /** Another derivation would strand every customer that a restore loses. */
    @Test
    void shouldKeepItsDerivation() {
        byte[] dataKey = new byte[SecretBox.KEY_LENGTH];

        try (CustomerSeed seed = CustomerSeed.of(dataKey, new SecretBox(dataKey, new SecureRandom()), null);
                WalletSecret secret = seed.secret("ENROLLER\n1001")) {
            assertThat(seed.id("ENROLLER\n1001").value()).isEqualTo("81bb90d4-21dc-3385-8c5c-5fab698f2379");
            assertThat(HexFormat.of().formatHex(secret.toBytes())).isEqualTo("107e8ebade182d45553ced370539284693");
        }
    }
}
