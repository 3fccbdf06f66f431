package dev.rensa.client.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import org.junit.jupiter.api.Test;

class PaymentTest {

    @Test
    void shouldNameTheFeeOfItsTransactionOnceItHasOne() {
        assertThat(feeOf("{\"fee\":1000}")).isEqualTo(Coins.ofMon(1_000));
        assertThat(feeOf("{\"fee\":1000,\"offeredFee\":1100}")).isEqualTo(Coins.ofMon(1_100));
    }

    private static Coins feeOf(String json) {
        return new Payment(JsonObject.parse(json)).fee();
    }
}
