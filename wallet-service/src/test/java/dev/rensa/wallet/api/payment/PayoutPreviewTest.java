package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.payment.PayoutPreviewResource.PreviewLine;
import dev.rensa.wallet.sheet.TableKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The command line pays these rows, so they must mean what the table means. */
class PayoutPreviewTest {

    @Test
    void shouldShowMonAsCoinsAndKeepNamesAndFees() {
        assertThat(preview("recipient;amount;fee;memo\nhanako;150000000;200;tea\n"))
                .containsExactly(new PreviewLine(2, "hanako", "1.5", "tea", 200L, null, null, null));
    }

    @Test
    void shouldGiveNoAmountToARowThatCannotBePaid() {
        assertThat(preview("recipient;coins;fee\n;1;\na;0;\na;0.000000001;\na;;\na;1;0.5\n"))
                .hasSize(5)
                .allMatch(line -> line.problem() != null && line.quantity() == null);
    }

    @Test
    void shouldReadTheExportOfAnotherSystemAndNameWhatItIgnores() {
        var preview = preview(
                "Customer, March\n会員番号,氏名,残高,Visits,有効期限,備考2\n007,山田 花子,120,12,2027/3/31,x\n008,,0,1,,\n",
                TableKind.CUSTOMERS,
                true);

        assertThat(preview.ignoredColumns()).containsExactly("Visits", "備考2");
        assertThat(preview.lines())
                .containsExactly(
                        new PreviewLine(3, "007", "120", null, null, "2027-03-31", "山田 花子", null),
                        new PreviewLine(4, "008", "0", null, null, null, null, null));
    }

    @Test
    void shouldNotLetANumberSpillIntoAnIgnoredColumn() {
        assertThat(preview("recipient,quantity,rank,note\na,1,500\n", TableKind.ASSET, true)
                        .lines())
                .singleElement()
                .satisfies(line -> assertThat(line.problem()).contains("one number or two cells"));
    }

    @Test
    void shouldDropNothingForACommandLineThatShowsNoRemarks() {
        assertThat(preview("recipient,quantity,Last day\na,1,2027-03-31\n", TableKind.ASSET, false)
                        .lines())
                .singleElement()
                .satisfies(line -> assertThat(line.problem()).contains("upgrade"));
        assertThatThrownBy(() -> preview("recipient,quantity,rank\na,1,gold\n", TableKind.ASSET, false))
                .hasMessageContaining("unknown column `rank`");
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/dev/rensa/wallet/sheet/last-days.csv")
    void shouldReadALastDayOnlyIfItIsCertain(String cell, String meaning) {
        PreviewLine line = preview("recipient;quantity;last_day\na;1;" + cell, TableKind.ASSET, true)
                .lines()
                .getFirst();

        assertThat(line.problem() == null ? line.lastDay() : line.problem().contains("can mean") ? "either" : "wrong")
                .isEqualTo(meaning);
    }

    private static List<PreviewLine> preview(String table) {
        return preview(table, TableKind.COINS, false).lines();
    }

    private static PayoutPreviewResource.Preview preview(String table, TableKind kind, boolean remarks) {
        return PayoutPreviewResource.preview(
                table.getBytes(StandardCharsets.UTF_8), null, "RNS", Amount.COIN_DECIMALS, kind, remarks);
    }
}
