package dev.rensa.protocol.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinTextTest {

    /** Made by another program, from docs/internals/protocol-peers.md. */
    private static final String WORD = "join2iuq7qd0ravhuahgdpdcg4ebvbx8zrhl3378kw5mmuat59l1fx52zgo4gfy6ymi40f"
            + "4g0kjaevfa3yoq2nvpxeormm0lic3p0lqwgurjdvt1flvvolpe7natre5vhxmgewgy5p5je2sfg0jj2v"
            + "u8z1izggm2cswx0lavrrj3zy86hk74dz5xvh796nhl4du5efo1clhp2ve1q";

    @Test
    void shouldKeepItsFormAndBearLineBreaks() {
        JoinText text = new JoinText(
                new Endpoint("2001:db8::7", 7400),
                PublicKey.fromHex("11".repeat(32)),
                BlockHash.fromHex("22".repeat(32)),
                Optional.of("office"),
                Optional.of(new JoinText.FinalBlock(4_711, BlockHash.fromHex("33".repeat(32)))));

        assertThat(text).hasToString(WORD).isEqualTo(JoinText.parse(WORD.replace("a", "a\r\n ")));
    }

    @Test
    void shouldNoticeEveryMistypedCharacterAndEveryCut() {
        for (int at = 0; at < WORD.length(); at++) {
            String cut = WORD.substring(0, at);
            String mistyped = cut + (WORD.charAt(at) == 'x' ? 'y' : 'x') + WORD.substring(at + 1);

            assertThatThrownBy(() -> JoinText.parse(cut)).hasMessageContaining("damaged");
            assertThatThrownBy(() -> JoinText.parse(mistyped)).hasMessageContaining("damaged");
        }
    }

    @Test
    void shouldTellALaterVersionFromDamage() {
        assertThatThrownBy(() -> JoinText.parse(JoinText.spell(new byte[] {2, 0, 0, 0})))
                .hasMessageContaining("later release");
    }
}
