package dev.rensa.wallet.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.PayoutTexts;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.Order;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PayoutReaderTest {

    private static final Network NETWORK = new Network(
            BlockHash.fromHex("ab".repeat(32)),
            "test",
            "rns",
            "RNS",
            true,
            Amount.ofMon(1),
            Amount.ofMon(1),
            1,
            5000,
            false);

    private static final String AIKO = new Address("rns", PublicKey.fromHex("44".repeat(32))).toString();

    @ParameterizedTest
    @MethodSource("dev.rensa.wallet.fixture.PayoutTexts#all")
    void shouldReadATableAsItIsMeantOrSayWhyNot(PayoutTexts.Case table) {
        byte[] file = table.text().getBytes(StandardCharsets.UTF_8);

        if (table.api() == null) {
            assertThat(read(file, null)).isEqualTo(table.lines());
        } else {
            assertThatThrownBy(() -> read(file, null))
                    .isInstanceOf(ApiProblem.class)
                    .hasMessageContaining(table.api());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-8", "UTF-32LE"})
    void shouldReadTheEncodingThatAByteOrderMarkTells(String encoding) {
        byte[] file = ("\ufeffrecipient,coins,memo\n" + AIKO + ",1,Café 給与\n").getBytes(Charset.forName(encoding));

        assertThat(memo(file, null)).isEqualTo("Café 給与");
        assertThat(memo(file, "windows-1252")).isEqualTo("Café 給与");
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, Café",
        "ISO-8859-1, Café – €5",
        "Shift_JIS, 給与①髙橋",
        "windows-31j, 給与①髙橋",
        "GBK, 工资",
        "gb2312, 工资",
        "UTF-16LE, Café 給与"
    })
    void shouldReadTheDeclaredEncoding(String encoding, String memo) {
        String written = switch (encoding) {
            case "ISO-8859-1" -> "windows-1252";
            case "Shift_JIS" -> "windows-31j";
            default -> encoding;
        };
        byte[] file = ("recipient,coins,memo\n" + AIKO + ",1," + memo + "\n").getBytes(Charset.forName(written));

        assertThat(memo(file, encoding)).isEqualTo(memo);
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, Café, line 3 is not UTF-8",
        "Shift_JIS, 給与, line 3 is not UTF-8",
        "GBK, 工资, line 3 is not UTF-8",
        "UTF-16LE, tea, this is UTF-16 without a byte-order mark"
    })
    void shouldRefuseAnEncodingThatNobodyTells(String encoding, String memo, String problem) {
        byte[] file = ("recipient,coins,memo\n" + AIKO + ",1,tea\n" + AIKO + ",1," + memo + "\n")
                .getBytes(Charset.forName(encoding));

        assertThatThrownBy(() -> PayoutReader.csv(file, null))
                .isInstanceOf(ApiProblem.class)
                .hasMessageContaining(problem)
                .hasMessageContaining("charset=windows-1252");
    }

    @Test
    void shouldRefuseBytesThatAreNotOfTheDeclaredEncoding() {
        byte[] file = ("recipient,coins,memo\n" + AIKO + ",1,Café\n").getBytes(Charset.forName("windows-1252"));

        assertThatThrownBy(() -> PayoutReader.csv(file, "utf-8")).hasMessageContaining("line 2 is not utf-8");
        assertThatThrownBy(() -> PayoutReader.csv(file, "latin-9000")).hasMessageContaining("`latin-9000`");
    }

    @Test
    void shouldNameAWorkbookForWhatItIs() {
        byte[] file = "PK\u0003\u0004\u0014".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> PayoutReader.csv(file, null)).hasMessageContaining("save it as `CSV UTF-8`");
    }

    private static String memo(byte[] file, @Nullable String charset) {
        return read(file, charset).getFirst().getLast();
    }

    private static List<List<String>> read(byte[] file, @Nullable String charset) {
        List<Order> orders = PayoutReader.orders(
                PayoutReader.csv(file, charset),
                line -> RequestReader.order(line, NETWORK, (urgency, bytes) -> Amount.ofMon(1), () -> 0));
        return orders.stream()
                .map(order -> List.of(
                        new Address("rns", order.recipient()).toString(),
                        Long.toString(order.amount().mon()),
                        order.memo()))
                .toList();
    }
}
