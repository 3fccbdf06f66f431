package dev.rensa.wallet.shop.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CardCodeTest {

    private static final CardSecret SECRET = new CardSecret("000102030405060708090a0b0c0d0e0f");

    /** Printed cards and stored hashes depend on these values. */
    @Test
    void shouldDeriveTheSameCodeAndHashForever() {
        assertThat(SECRET.code().grouped()).isEqualTo("ZQRZ-HYMS-3N5E-2DVK");
        assertThat(SECRET.code().hash()).isEqualTo("626141e6c78e24d861c7ed9508f1e5b3f3ca3668bbe786e17f3e1fc746eb4918");
        assertThat(SECRET + " " + SECRET.code())
                .doesNotContain(SECRET.text(), SECRET.code().compact());
    }

    @Test
    void shouldReadWhatPeopleType() {
        String code = CardCode.ofRandom(new byte[] {0, 1, 1, 10, 11, 2, 3, 4, 5, 6, 7, 8, 9, 12, 13})
                .compact();

        assertThat(CardCode.parse(" oIlaーＢ２３４　5678-9cd" + code.charAt(15) + "\n")
                        .compact())
                .isEqualTo(code);
        assertThatThrownBy(() -> CardCode.parse(code.substring(1))).hasMessageContaining("this one has 15");
    }

    @Test
    void shouldFindEveryWrongCharacterAndEverySwap() {
        String code = SECRET.code().compact();
        Set<String> slips = new HashSet<>();
        for (int at = 0; at < code.length(); at++) {
            for (char other : "0123456789ABCDEFGHJKMNPQRSTUVWXYZ#".toCharArray()) {
                slips.add(code.substring(0, at) + other + code.substring(at + 1));
            }
            for (int with = 0; with < at; with++) {
                char[] swapped = code.toCharArray();
                swapped[at] = code.charAt(with);
                swapped[with] = code.charAt(at);
                slips.add(new String(swapped));
            }
        }
        slips.remove(code);

        assertThat(slips)
                .allSatisfy(
                        slip -> assertThatThrownBy(() -> CardCode.parse(slip)).hasMessageContaining("is wrong"));
    }
}
