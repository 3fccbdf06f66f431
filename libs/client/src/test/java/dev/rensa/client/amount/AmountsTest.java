package dev.rensa.client.amount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class AmountsTest {

    @Test
    void shouldConvertCoinsExactlyOrRefuse() {
        assertThat(Coins.of("1.50").mon()).isEqualTo(150_000_000);
        assertThat(Coins.of(100).plus(Coins.ofMon(1))).hasToString("100.00000001");
        assertThat(Coins.of(100)).hasToString("100");
        for (String wrong : List.of("0.000000001", "92233720368.54775808", "1e3", "1,5", "")) {
            assertThatThrownBy(() -> Coins.of(wrong), wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldCompareQuantitiesByValueAndNeverMixAssets() {
        assertThat(Quantity.of("500.00", "POINT"))
                .isEqualTo(Quantity.of(500, "POINT"))
                .hasToString("500 POINT");
        assertThat(Quantity.ofUnits(1_050, 2, "GIFT").minus(Quantity.of(1, "GIFT")))
                .hasToString("9.5 GIFT");
        assertThatThrownBy(() -> Quantity.of(1, "POINT").plus(Quantity.of(1, "GIFT")))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
