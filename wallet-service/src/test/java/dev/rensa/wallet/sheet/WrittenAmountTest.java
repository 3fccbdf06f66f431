package dev.rensa.wallet.sheet;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenAmountTest {

    @ParameterizedTest
    @ValueSource(strings = {"3 coins", "3 mon"})
    void shouldRefuseTheUnitsOfCoinsInThePayoutOfAnAsset(String cell) {
        TableForm form = new TableForm(TableKind.ASSET, "GIFT", 2, TableForm.Sender.PROGRAM, Map.of());

        assertThatThrownBy(() -> WrittenAmount.read(cell, new Sheet.Column("amount", Columns.AMOUNT, ""), form, true))
                .hasMessageContaining("in a table of GIFT: remove the unit");
    }
}
