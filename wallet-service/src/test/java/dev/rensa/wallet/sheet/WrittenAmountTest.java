package dev.rensa.wallet.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrittenAmountTest {

    @ParameterizedTest
    @CsvSource({"PROGRAM, 3 coins, 300", "PROGRAM, 3 mon, 3", "COMMAND, 3 coins, 300"})
    void shouldKeepTheReleasedUnitsInThePayoutOfAnAsset(TableForm.Sender sender, String cell, String units) {
        TableForm form = new TableForm(TableKind.ASSET, "GIFT", 2, sender, Map.of());

        WrittenAmount read = WrittenAmount.read(cell, new Sheet.Column("amount", Columns.AMOUNT, ""), form, true);

        assertThat(read.units(2)).isEqualByComparingTo(units);
    }
}
