package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.payment.PayoutPreviewResource.PreviewLine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The command line pays these rows, so they must mean what the table means. */
class PayoutPreviewTest {

    @Test
    void shouldShowMonAsCoinsAndKeepNamesAndFees() {
        assertThat(preview("recipient;amount;fee;memo\nhanako;150000000;200;tea\n"))
                .containsExactly(new PreviewLine(2, "hanako", "1.5", "tea", 200L, null));
    }

    @Test
    void shouldGiveNoAmountToARowThatCannotBePaid() {
        assertThat(preview("recipient;coins;fee\n;1;\na;0;\na;0.000000001;\na;;\na;1;0.5\n"))
                .hasSize(5)
                .allMatch(line -> line.problem() != null && line.quantity() == null);
    }

    private static List<PreviewLine> preview(String table) {
        return PayoutReader.table(table.getBytes(StandardCharsets.UTF_8), null, "RNS").stream()
                .map(line -> PayoutPreviewResource.view(line, Amount.COIN_DECIMALS))
                .toList();
    }
}
