package dev.rensa.protocol.mnemonic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

class MnemonicTest {

    private static final String ABANDON =
            "abandon abandon abandon abandon abandon abandon abandon abandon abandon" + " abandon abandon about";

    @ParameterizedTest
    @CsvFileSource(resources = "bip39-english-vectors.csv")
    void shouldAgreeWithTheOfficialVectors(String entropy, String words, String seed, String root) {
        Mnemonic mnemonic = Mnemonic.ofEntropy(HexFormat.of().parseHex(entropy));

        assertThat(mnemonic.words()).isEqualTo(words);
        assertThat(HexFormat.of().formatHex(Mnemonic.parse(words).toEntropy())).isEqualTo(entropy);
        assertThat(HexFormat.of().formatHex(mnemonic.toSeed("TREZOR"))).isEqualTo(seed);
        assertThat(ExtendedKeyTest.encode(ExtendedKey.ofSeed(mnemonic.toSeed("TREZOR"))))
                .isEqualTo(ExtendedKeyTest.keyAndChainCode(root));
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 24})
    void shouldMakeWordsThatItReadsAgain(int count) {
        Mnemonic fresh = Mnemonic.generate(new SecureRandom(), count);

        String words = fresh.words();

        assertThat(words.split(" ", -1)).hasSize(count);
        assertThat(Mnemonic.parse(
                                "  " + words.toUpperCase(java.util.Locale.ROOT).replace(" ", " \n "))
                        .words())
                .isEqualTo(words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "legal\u3000winner\u3000thank\u3000year\u3000wave\u3000sausage\u3000worth\u3000useful\u3000legal\u3000winner\u3000thank\u3000yellow",
                "legal\u00a0winner thank\u202fyear\u200bwave sausage worth useful legal winner thank yellow\u00a0",
                "1. legal 2. winner 3. thank 4. year 5. wave 6. sausage 7. worth 8. useful 9. legal 10. winner 11."
                        + " thank 12. yellow",
                """
                1.legal
                2.winner
                3.thank
                4.year
                5.wave
                6.sausage
                7.worth
                8.useful
                9.legal
                10.winner
                11.thank
                12.yellow""",
                """
                1 legal\t7 worth
                2 winner\t8 useful
                3 thank\t9 legal
                4 year\t10 winner
                5 wave\t11 thank
                6 sausage\t12 yellow""",
                "Ｌｅｇａｌ, winner, thank, year, wave, sausage, worth, useful, legal, winner, thank, yellow."
            })
    void shouldReadWordsAsPeopleCopyThem(String text) {
        assertThat(Mnemonic.parse(text).words())
                .isEqualTo("legal winner thank year wave sausage worth useful legal winner thank yellow");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1 abandon 2 abandon 3 abandon 4 abandon 5 abandon 6 abandon 7 abandon 8 abandon 9 abandon 10 abandon"
                        + " 11 abandon 11 about",
                "1 abandon 2 abandon 3 abandon 4 abandon 5 abandon 6 abandon 7 abandon 8 abandon 9 abandon 10 abandon"
                        + " 11 abandon about",
                "0 abandon 1 abandon 2 abandon 3 abandon 4 abandon 5 abandon 6 abandon 7 abandon 8 abandon 9 abandon"
                        + " 10 abandon 11 about"
            })
    void shouldRefuseNumbersThatDoNotPlaceEachWord(String text) {
        assertThatThrownBy(() -> Mnemonic.parse(text))
                .isInstanceOf(InvalidMnemonicException.class)
                .hasMessageContaining("number");
    }

    @Test
    void shouldRefuseAWrongChecksum() {
        String wrong = ABANDON.replace("about", "abandon");

        assertThatThrownBy(() -> Mnemonic.parse(wrong))
                .isInstanceOf(InvalidMnemonicException.class)
                .hasMessageContaining("checksum");
    }

    @Test
    void shouldNameThePlaceOfAnUnknownWordAndNotTheWord() {
        String wrong = ABANDON.replaceFirst("abandon", "secretword");

        assertThatThrownBy(() -> Mnemonic.parse(wrong))
                .isInstanceOf(InvalidMnemonicException.class)
                .hasMessageContaining("word 1")
                .hasMessageNotContaining("secretword");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " ", "abandon", "abandon abandon abandon abandon abandon abandon abandon abandon about"})
    void shouldRefuseAnotherNumberOfWords(String words) {
        assertThatThrownBy(() -> Mnemonic.parse(words))
                .isInstanceOf(InvalidMnemonicException.class)
                .hasMessageContaining("12, 15, 18, 21 or 24");
    }

    @Test
    void shouldStayOutOfItsText() {
        assertThat(Mnemonic.parse(ABANDON)).hasToString("Mnemonic[hidden]");
    }
}
