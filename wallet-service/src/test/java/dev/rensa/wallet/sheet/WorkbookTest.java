package dev.rensa.wallet.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.rensa.wallet.fixture.TestWorkbook;
import dev.rensa.wallet.fixture.TestWorkbook.Cell;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Only what a sheet shows counts. */
class WorkbookTest {

    private static final Cell ZERO_RESULT = new Cell("<f>\"order \"&amp;4711</f><v>0</v>", "General");

    private static final String FAULTY_SHEET = """
            <cols><col min='2' max='2' hidden='1'/></cols>
            <sheetData><row r='1' ht='0'>
              <c r='A1'><f>1+1</f><v/></c><c r='B1'><f>1+1</f><v>0</v></c><c r='C1' t='d'><v>2026-12-25</v></c>
            </row></sheetData>
            <mergeCells><mergeCell ref='A1:B1'/></mergeCells>""";

    @ParameterizedTest
    @MethodSource
    void shouldReadWhatIsShown(TestWorkbook workbook, String memo) {
        assertThat(Workbook.text(workbook.bytes())).endsWith("\naiko;1;" + memo + "\n");
    }

    static Stream<Arguments> shouldReadWhatIsShown() {
        String inline = "<is><r><t>賞</t></r><r><t>与</t></r><rPh><t>ショウ</t></rPh><rPh><t>ヨ</t></rPh></is>";
        return Stream.of(
                argumentSet(
                        "hidden sheet", memo("tea").hiddenSheet(FAULTY_SHEET).uncalculated(), "tea"),
                argumentSet("no styles", memo("tea").withoutStyles(), "tea"),
                argumentSet("absolute target", memo("tea").with("\"a.xml", "\"/xl/A.xml"), "tea"),
                argumentSet("reading", text("inlineStr", inline, "General"), "賞与"),
                argumentSet("format for text", text("str", "<v>tea</v>", "0;-0;;@"), "tea"),
                argumentSet("calculated 0", memo(ZERO_RESULT), "0"),
                argumentSet(
                        "stored result",
                        memo(new Cell("<f>3+4</f><v>7</v>", "0")).uncalculated(),
                        "7"),
                argumentSet("condition for a colour", memo(new Cell("<v>7</v>", "[Red][>5]0;0")), "7"),
                argumentSet("Japanese date", builtIn(31, 46381), "2026-12-25"),
                argumentSet("wide memo", memo("tea").merged("C2:E2"), "tea"),
                argumentSet(
                        "high title and headings",
                        new TestWorkbook()
                                .row("December")
                                .row()
                                .row("recipient", "coins", "memo")
                                .row()
                                .row("aiko", 1, "tea")
                                .merged("A1:C2")
                                .merged("C3:C4"),
                        "tea"));
    }

    @ParameterizedTest
    @MethodSource
    void shouldRefuseWhatIsNotShown(TestWorkbook workbook, String problem) {
        assertThatThrownBy(() -> Workbook.text(workbook.bytes()))
                .isInstanceOf(SheetException.class)
                .hasMessageContaining(problem);
    }

    static Stream<Arguments> shouldRefuseWhatIsNotShown() {
        String strict = "<workbook xmlns='http://purl.oclc.org/ooxml/spreadsheetml/main' ";
        return Stream.of(
                argumentSet("covered amount", memo("tea").row("ben", 700).merged("B2:B3"), "B2:B3 are merged"),
                argumentSet("covered memo", memo("tea").merged("B2:C2"), "B2:C2 are merged"),
                argumentSet(
                        "covered by an empty cell",
                        memo("").row("ben", 7, "tea").merged("C2:C3"),
                        "are merged"),
                argumentSet("one memo for two", memo("tea").row("ben", 7).merged("C2:C3"), "C2:C3 are merged"),
                argumentSet(
                        "one memo for two, of an asset",
                        memo("tea").row("ben", 7).merged("C2:C3").with("coins", "quantity"),
                        "C2:C3 are merged"),
                argumentSet("no height", memo("tea").with("<row r='2'", "<row r='2' ht='0'"), "row 2 is hidden"),
                argumentSet("no width", memo("tea").hiddenColumn(3).with("hidden='1'", "width='0'"), "column C is"),
                argumentSet("uncalculated", memo(ZERO_RESULT).uncalculated(), "C2 has no value, because its formula"),
                argumentSet("hidden text", text("str", "<v>tea</v>", ";;;"), "the cell C2 hides its text"),
                argumentSet("condition", memo(new Cell("<v>700</v>", "[&lt;100]0;\"\"")), "format of the cell C2"),
                argumentSet("Japanese time", builtIn(32, 9.5 / 24), "format of the cell C2"),
                argumentSet("Japanese time of a day", builtIn(33, 46381.5), "format of the cell C2"),
                argumentSet("Chinese time", builtIn(55, 0.5), "format of the cell C2"),
                argumentSet("Thai date", builtIn(71, 46381), "format of the cell C2"),
                argumentSet("ISO date", text("d", "<v>2026-12-25</v>", "General"), "C2 holds a date"),
                argumentSet("endless format", memo(new Cell("<v>7</v>", "0".repeat(2_000))), "too large"),
                argumentSet("Strict", memo("tea").with("<workbook ", strict), "`Strict Open XML Spreadsheet`"));
    }

    @Test
    void shouldTakeTheTotalRowOfAJapaneseTableForATotal() {
        byte[] file = memo("tea").row("集計", 1).bytes();

        assertThat(Sheet.read(file, null, 10, TableForm.ofCoins("RNS", TableForm.Sender.PROGRAM))
                        .rows())
                .extracting(Sheet.Row::isTotal)
                .containsExactly(false, true);
    }

    @Test
    void shouldTakeNoMemoForAHeading() {
        byte[] file = memo("fee").row("ben", 1.125, 1.125).bytes();

        assertThat(Workbook.text(file)).endsWith("ben;1.1250;1.125\n");
    }

    private static TestWorkbook memo(Object cell) {
        return new TestWorkbook().row("recipient", "coins", "memo").row("aiko", 1, cell);
    }

    private static TestWorkbook text(String type, String xml, String format) {
        return memo(new Cell(xml, format)).with("<c r='C2'", "<c r='C2' t='" + type + "'");
    }

    private static TestWorkbook builtIn(int format, double number) {
        return memo(new Cell("<v>" + number + "</v>", "0")).with("<xf numFmtId='165'", "<xf numFmtId='" + format + "'");
    }
}
