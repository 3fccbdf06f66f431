package dev.rensa.protocol.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.PublicKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberLineTest {

    private static final PublicKey KEY = PublicKey.fromHex("7a".repeat(32));
    private static final String BANK = "bank=" + ValidatorKeyText.of(KEY);

    @ParameterizedTest
    @ValueSource(strings = {"", "@ledger.bank.example:7400", "@192.0.2.10:1", "@[2001:db8::7]:7400"})
    void shouldReadBothFormsOfTheKeyWithAnyAddress(String address) {
        assertThat(MemberLine.parse("bank=" + "7A".repeat(32) + address))
                .isEqualTo(MemberLine.parse(" " + BANK + address + "\n"))
                .hasToString(BANK + address);
    }

    @ParameterizedTest
    @CsvSource({
        "OTHER, malformed-member, NAME=",
        "Shop=OTHER, malformed-member, lower case",
        "shop=validator1pqqqqqqq, malformed-member, mistyped",
        "shop=OTHER@2001:db8::7:7400, malformed-member, [IPv6]:port",
        "shop=OTHER@host:0, malformed-member, port 0",
        "bank=OTHER, duplicate-name, bank",
        "shop=SAME, duplicate-key, as bank"
    })
    void shouldNameTheLineAndItsMistake(String line, String code, String cause) {
        String other = "7b".repeat(32);
        String text = "\uFEFF# founders\r\n" + BANK + " # first\r\n\r\n"
                + line.replace("OTHER", other).replace("SAME", KEY.toHex());

        assertThatThrownBy(() -> MemberList.parse(text)).isInstanceOfSatisfying(InvalidMemberException.class, e -> {
            assertThat(e.code()).isEqualTo(code);
            assertThat(e.getMessage()).startsWith("Line 4: ").contains(cause).doesNotContain(other);
        });
    }
}
