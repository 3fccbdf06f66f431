package dev.rensa.wallet.key;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameLookTest {

    @ParameterizedTest
    @CsvSource({
        "sato, SATO",
        "sato, ｓａｔｏ",
        "ガス, ｶﾞｽ",
        "Zo\u00eb, Zoe\u0308",
        "sato, sa\u200bto\u00ad",
        "葛西, 葛\udb40\udd00西",
        "山田 花子, 山田\u3000 花子",
        "card-1, card\u20131",
        "cafe, \u0441\u0430fe",
        "カフェー, \u529bフェ\u4e00",
        "МИР, мир"
    })
    void shouldNotTellApart(String name, String other) {
        assertThat(NameLook.of(other)).isEqualTo(NameLook.of(name));
    }

    @ParameterizedTest
    @CsvSource({"カス, ガス", "Zoe, Zo\u00eb", "till 1 2, till 12", "card-1, card-11", "mail, mall"})
    void shouldTellApart(String name, String other) {
        assertThat(NameLook.of(other)).isNotEqualTo(NameLook.of(name));
    }
}
