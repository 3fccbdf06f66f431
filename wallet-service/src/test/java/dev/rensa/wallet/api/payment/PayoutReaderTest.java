package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.PayoutTexts;
import dev.rensa.wallet.fixture.TestWorkbook;
import dev.rensa.wallet.fixture.TestWorkbook.Cell;
import dev.rensa.wallet.payment.CoinDraft;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PayoutReaderTest {

    private static final String AIKO = new Address("rns", PublicKey.fromHex("44".repeat(32))).toString();

    private static final String SHARED_FORMULA = "<f t='shared' si='0' ref='B2:XFD2'>" + "1+".repeat(50_000) + "1</f>"
            + "<v>1</v></c><c><f t='shared' si='0'/>".repeat(200) + "<v>1</v>";

    @ParameterizedTest
    @MethodSource("dev.rensa.wallet.fixture.PayoutTexts#all")
    void shouldReadATableAsItIsMeantOrSayWhyNot(PayoutTexts.Case table) {
        byte[] file = table.text().getBytes(StandardCharsets.UTF_8);

        if (table.api() == null) {
            assertThat(read(file, null, table.coin())).isEqualTo(table.lines());
        } else {
            assertThatThrownBy(() -> read(file, null, table.coin()))
                    .isInstanceOf(ProblemException.class)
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
        "windows-1252, windows-1252, Café",
        "ISO-8859-1, windows-1252, Café – €5",
        "Shift_JIS, windows-31j, 給与①髙橋",
        "cp932, windows-31j, 桧山様 10時～12時 ①髙橋",
        "GBK, GBK, 工资",
        "gb2312, GBK, 工资",
        "CP936, x-mswin-936, 工资 €5",
        "EUC-KR, x-windows-949, 똠방각하",
        "cp949, x-windows-949, 똠방각하",
        "Big5, x-windows-950, 恒 €5",
        "cp950, x-windows-950, 恒 €5",
        "cp874, x-windows-874, เงินเดือน €5",
        "UTF-16LE, UTF-16LE, Café 給与"
    })
    void shouldReadTheDeclaredEncoding(String encoding, String written, String memo) {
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

        assertThatThrownBy(() -> memo(file, null))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(problem)
                .hasMessageContaining("charset=windows-1252");
    }

    @Test
    void shouldDoubtThreeDecimalsOfAnAssetWithoutThem() {
        byte[] points = ("recipient,quantity\n" + AIKO + ",25.000\n").getBytes(StandardCharsets.UTF_8);

        assertThat(PayoutReader.table(
                        points, null, OutsideIssuer.definition(PublicKey.fromHex("44".repeat(32)), "POINT")))
                .extracting("problem.message")
                .containsExactly("in the column `quantity`, `25.000` can mean 25000 or 25.000: write 25000 or 25");
    }

    @Test
    void shouldRefuseBytesThatAreNotOfTheDeclaredEncoding() {
        byte[] file = ("recipient,coins,memo\n" + AIKO + ",1,Café\n").getBytes(Charset.forName("windows-1252"));

        assertThatThrownBy(() -> memo(file, "utf-8")).hasMessageContaining("line 2 is not utf-8");
        assertThatThrownBy(() -> memo(file, "latin-9000")).hasMessageContaining("`latin-9000`");
    }

    @Test
    void shouldSayHowToSaveAWorkbookThatCannotBeRead() {
        byte[] file = "PK\u0003\u0004\u0014".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> memo(file, null)).hasMessageContaining("save it as .xlsx");
    }

    @Test
    void shouldReadAWorkbookAsItIsShown() {
        byte[] file = new TestWorkbook()
                .row("12月の給与")
                .row()
                .row("宛先", "金額", "メモ")
                .row(AIKO, 1.125, "給与; \"12月\"")
                .row(AIKO, new Cell("<f>0.1+0.2</f><v>0.30000000000000004</v>", "0.00"), 1.125)
                .row(AIKO, new Cell("<v>1000</v>", "#,##0\\ \"RNS\";[Red]-#,##0"), new Cell("<v>46381</v>", "yyyy/m/d"))
                .row(AIKO, "5 RNS", new Cell("<v>42</v>", "00000"))
                .row(AIKO, 1, new Cell("<v>42</v>", "\"INV-\"0000"))
                .row(AIKO, 1, "a_x005F_x0041_ _x0042_")
                .row(AIKO, 1, new Cell("</c><c r='C10' t='str'><f>D2</f><v></v>", "General"))
                .row("合計", new Cell("<f>SUM(B4:B10)</f><v>1009.425</v>", "General"))
                .bytes();

        assertThat(read(file, null, "RNS"))
                .containsExactly(
                        List.of(AIKO, "112500000", "給与; \"12月\""),
                        List.of(AIKO, "30000000", "1.125"),
                        List.of(AIKO, "100000000000", "2026-12-25"),
                        List.of(AIKO, "500000000", "00042"),
                        List.of(AIKO, "100000000", "INV-0042"),
                        List.of(AIKO, "100000000", "a_x0041_ B"),
                        List.of(AIKO, "100000000", ""));
    }

    @ParameterizedTest
    @MethodSource("unclearWorkbooks")
    void shouldRefuseAWorkbookWhoseMeaningIsNotCertain(TestWorkbook workbook, String problem) {
        assertThatThrownBy(() -> read(workbook.bytes(), null, "RNS"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(problem);
    }

    static Stream<Arguments> unclearWorkbooks() {
        return Stream.of(
                arguments(under("Amount", new Cell("<v>250</v>", "0.00")), "`250.00` has decimals"),
                arguments(under("coins", new Cell("<v>250</v>", "[$$-409]#,##0")), "the unit `$`"),
                arguments(under("coins", new Cell("<v>0.5</v>", "0%")), "the unit `%`"),
                arguments(under("coins", new Cell("<v>46381</v>", "d.m.")), "is not a number"),
                arguments(under("coins", "1.000"), "can mean 1000 or 1.000"),
                arguments(under("coins", new Cell("<f>C2*2</f>", "General")), "the cell B2 has no value"),
                arguments(under("coins", 1).hiddenRow(AIKO, 2), "row 3 is hidden"),
                arguments(under("coins", 1).hiddenColumn(2), "column B is hidden"),
                arguments(under("coins", new Cell("<f>C2*2</f><v/>", "General")), "the cell B2 has no value"),
                arguments(under("coins", new Cell("<v>5</v>", "0\",000\"")), "the format of the cell B2"),
                arguments(under("coins", new Cell("<v>5000</v>", "#,##0,")), "the format of the cell B2"),
                arguments(under("coins", new Cell("<v>600001</v>", "000-0000")), "the format of the cell B2"),
                arguments(under("coins", new Cell("<v>0.5</v>", "h:mm")), "the format of the cell B2"),
                arguments(under("coins", new Cell("</c><c>".repeat(20_000), "General")), "too large"),
                arguments(under("coins", new Cell(SHARED_FORMULA, "General")), "too large"),
                arguments(under("coins", 1).twice(), "several sheets"),
                arguments(under("coins", new Cell("</c><c r='ZZZZZZ2'>", "General")), "too large"),
                arguments(under("coins", new Cell(" ".repeat(17 << 20), "General")), "too large"));
    }

    private static TestWorkbook under(String heading, Object cell) {
        return new TestWorkbook().row("recipient", heading).row(AIKO, cell);
    }

    private static String memo(byte[] file, @Nullable String charset) {
        return read(file, charset, "RNS").getFirst().getLast();
    }

    private static List<List<String>> read(byte[] file, @Nullable String charset, String symbol) {
        List<CoinDraft> orders = new ArrayList<>();
        PayoutReader.readEach(
                PayoutReader.table(file, charset, symbol), line -> orders.add(CoinReader.draft(line, "rns")));
        return orders.stream()
                .map(order -> List.of(
                        new Address("rns", order.recipient()).toString(),
                        Long.toString(order.amount().mon()),
                        order.memo()))
                .toList();
    }
}
