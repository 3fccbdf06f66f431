package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.payment.TablePreview.PreviewLine;
import dev.rensa.wallet.fixture.PayoutTexts;
import dev.rensa.wallet.fixture.TestWorkbook;
import dev.rensa.wallet.sheet.Columns;
import dev.rensa.wallet.sheet.TableForm;
import dev.rensa.wallet.sheet.TableForm.Sender;
import dev.rensa.wallet.sheet.TableKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page and the command line pay these rows, so they must mean what the table means. */
class PayoutPreviewTest {

    @Test
    void shouldShowMonAsCoinsAndKeepNamesAndFees() {
        assertThat(preview("recipient;amount (mon);fee (mon);memo\nhanako;150000000;200;tea\n"))
                .containsExactly(new PreviewLine(2, "hanako", "1.5", "tea", 200L, null, null, null, null));
    }

    @Test
    void shouldGiveNoAmountToARowThatCannotBePaid() {
        assertThat(preview("recipient;coins;fee\n;1;\na;0.000000001;\na;;\na;1;0.5\n"))
                .hasSize(4)
                .allMatch(line -> line.problem() != null && line.quantity() == null);
    }

    @Test
    void shouldReadTheExportOfAnotherSystemAndNameWhatItIgnores() {
        var preview = preview(
                "Customer, March\n会員番号,氏名,残高,Visits,有効期限,備考2\n007,山田 花子,120,12,2027/3/31,x\n008,,0,1,,\n",
                TableKind.CUSTOMERS);

        assertThat(preview.ignoredColumns()).containsExactly("Visits", "備考2");
        assertThat(preview.lines())
                .containsExactly(
                        new PreviewLine(3, "007", "120", null, null, "2027-03-31", "山田 花子", null, null),
                        new PreviewLine(4, "008", "0", null, null, null, null, null, null));
    }

    @Test
    void shouldNotLetANumberSpillIntoAnIgnoredColumn() {
        assertThat(preview("recipient,quantity,rank,note\na,1,500\n", TableKind.ASSET)
                        .lines())
                .singleElement()
                .satisfies(line -> assertThat(line.problem()).contains("one number or two cells"));
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/dev/rensa/wallet/sheet/last-days.csv")
    void shouldReadALastDayOnlyIfItIsCertain(String cell, String meaning) {
        PreviewLine line = preview("recipient;quantity;last_day\na;1;" + cell, TableKind.ASSET)
                .lines()
                .getFirst();

        assertThat(line.problem() == null ? line.lastDay() : line.problem().contains("can mean") ? "either" : "wrong")
                .isEqualTo(meaning);
    }

    @ParameterizedTest
    @MethodSource("dev.rensa.wallet.fixture.PayoutTexts#all")
    void shouldGiveThePageTheRowsOrTheKindOfFault(PayoutTexts.Case table) {
        TablePreview preview = preview(table.text(), TableForm.ofCoins(table.coin(), Sender.PAGE));
        Stream<String> faults = Stream.concat(
                Stream.ofNullable(preview.fault()).map(it -> (it.kind() + " " + String.join("", it.values())).strip()),
                preview.lines().stream()
                        .flatMap(line -> Stream.ofNullable(line.fault()).map(it -> it.kind() + " " + line.line())));

        assertThat(faults.findFirst().orElse(null)).isEqualTo(table.page());
        if (table.page() == null) {
            assertThat(preview.lines())
                    .map(line -> List.of(
                            line.recipient(),
                            new BigDecimal(line.quantity())
                                    .movePointRight(Amount.COIN_DECIMALS)
                                    .toPlainString(),
                            Objects.requireNonNullElse(line.memo(), "")))
                    .isEqualTo(table.lines());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            会員ID,お名前(姓),お名前(名),ポイント,備考 | 7,山田,花子,1300,秘密 | 山田 花子 |
            会員番号,氏名(フリガナ),氏名,残高(pt) | 7,ハナコ,花子,"1,300" | 花子 |
            顧客コード,累計ポイント,金額,保有ポイント,ポイント有効期限 | 7,9,9,1300pt,2027/3/31 | | 2027-03-31
            customer_id,point,expired_at,Memo | 7,1300,2027-03-31,secret | | 2027-03-31
            Member No.,loyalty_balance,visits | 7,1300,12 | |
            宛先,数量 | 7,1300 | |
            会員ID,会員番号,ポイント残高 | 9,7,1300 | |
            customer_id,member_code,balance,expired | 7,A,1300,no | |
            """)
    void shouldKnowTheUsualHeadingsAndReadNoNotes(String headings, String row, String name, String lastDay) {
        assertThat(preview(headings + "\n" + row, customers(Map.of())).lines())
                .containsExactly(new PreviewLine(2, "7", "1300", null, null, lastDay, name, null, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Amount", "金額", "残高(円)", "ポイント(累計)", "Balance,Points", "Points,Points left"})
    void shouldTakeNoDoubtfulColumnForTheBalance(String headings) {
        assertThatThrownBy(() -> preview("Export\ncustomer," + headings + "\n7,1", customers(Map.of())))
                .hasMessageContainingAll("line 2", "--balance-column", "`" + headings.replace(",", "`, `") + "`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Until", "Good through", "Exp. date", "Stars expire", "期限", "失効予定日"})
    void shouldAskWhetherADoubtfulColumnHasTheExpiryDates(String heading) {
        String table = "customer,points," + heading + "\n7,1,2027-03-31";

        assertThatThrownBy(() -> preview(table, customers(Map.of())))
                .hasMessageContainingAll("--last-day-column", "`" + heading + "`");
        assertThat(List.of(List.of(heading), List.<String>of()))
                .flatMap(choice -> preview(table, customers(Map.of(Columns.LAST_DAY, choice)))
                        .lines())
                .map(PreviewLine::lastDay)
                .containsExactly("2027-03-31", null);
    }

    @Test
    void shouldReadTheChosenColumnsAndCountTheRowsOfAWorkbook() {
        byte[] file = new TestWorkbook()
                .row("Our\ncustomers")
                .row("Nr", "Stars\nleft", "points", "name", "Note")
                .row("7", 5, 9, "two\nlines", "")
                .row("8", 6, 9, "", "welcome")
                .bytes();
        Map<String, List<String>> chosen = Map.of(
                Columns.RECIPIENT, List.of("nr"),
                Columns.COINS, List.of("Stars left"),
                Columns.NAME, List.of(),
                Columns.MEMO, List.of("Note"));

        assertThat(TablePreview.of(file, null, customers(chosen)).lines())
                .containsExactly(
                        new PreviewLine(3, "7", "5", null, null, null, null, null, null),
                        new PreviewLine(4, "8", "6", "welcome", null, null, null, null, null));
        assertThatThrownBy(() -> preview("Nr,Stars left\n7,5", customers(chosen)))
                .hasMessageContaining("no heading `Note`");
    }

    @Test
    void shouldRefuseCellsWithTheirOwnHeadingsAndWithoutAdviceForCoins() {
        String table = "Member;Points;氏名;備考\n1;3 mon\n2;1.300\n3;1.5\n4;1;\"a\nb\"\n5;1;;" + "あ".repeat(100)
                + "\n小計;5\n" + "6".repeat(200) + ";1";
        TableForm form = customers(Map.of(Columns.MEMO, List.of("備考")));

        assertThat(preview(table, form).lines())
                .allSatisfy(line -> assertThat(line.problem()).doesNotContain("coin", "or 1.3"))
                .map(line -> line.line() + " " + String.valueOf(line.problem()).split("`", -1)[1])
                .containsExactly("2 Points", "3 Points", "4 Points", "5 氏名", "7 備考", "8 小計", "9 Member");
        assertThat(preview("member,points,note\n7,1,300", customers(Map.of()))
                        .lines()
                        .getFirst()
                        .problem())
                .contains("one number or two cells");
        assertThatThrownBy(() -> TablePreview.of(new byte[] {-119}, null, form)).hasMessageContaining("--charset");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"#N/A", "#REF!", "#DIV/0!", "#NAME?", "＃Ｎ／Ａ", " #NV ", "#¡VALOR!", "#スピル!", "Err:502", "#####"})
    void shouldRefuseASpreadsheetsErrorInEveryColumn(String error) {
        String table =
                "member;points;name;note;rank\n%1$s;1;a;b;c\n2;%1$s;a;b;c\n3;1;%1$s;b;c\n4;1;a;%1$s;c\n5;1;a;b;%1$s"
                        .formatted(error);

        assertThat(preview(table, customers(Map.of())).lines())
                .allSatisfy(
                        line -> assertThat(line.problem()).contains("`" + error.strip() + "` is a spreadsheet's error"))
                .map(line -> line.line() + " " + String.valueOf(line.problem()).split("`", -1)[1])
                .containsExactly("2 member", "3 points", "4 name", "5 note", "6 rank");
    }

    @Test
    void shouldTakeAnUnknownErrorOnlyInPlaceOfARecipient() {
        assertThat(preview("recipient;coins;memo\n#HIBA!;1;\n#1001;1;#THANKS!\n#A7;1;#4711"))
                .map(PreviewLine::quantity)
                .containsExactly(null, "1", "1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2E+00       | 2
        1.50E+02    | 150
        1,5E+00     | 1.5
        1.234E+03   | 1234
        1E-08       | 0.00000001
        2.5e-05 RNS | 0.000025
        1E-09       |
        1.50E+03    |
        1.23457E+11 |
        1E+999      |
        -2E+00      |
        """)
    void shouldReadAnExponentOnlyIfItHidesNoDigit(String cell, @Nullable String coins) {
        assertThat(preview("recipient;coins\na;" + cell).getFirst().quantity()).isEqualTo(coins);
    }

    private static List<PreviewLine> preview(String table) {
        return preview(table, TableKind.COINS).lines();
    }

    private static TablePreview preview(String table, TableKind kind) {
        return preview(table, new TableForm(kind, "RNS", Amount.COIN_DECIMALS, Sender.COMMAND, Map.of()));
    }

    private static TablePreview preview(String table, TableForm form) {
        return TablePreview.of(table.getBytes(StandardCharsets.UTF_8), null, form);
    }

    private static TableForm customers(Map<String, List<String>> chosen) {
        return new TableForm(TableKind.CUSTOMERS, "POINT", 0, Sender.COMMAND, chosen);
    }
}
