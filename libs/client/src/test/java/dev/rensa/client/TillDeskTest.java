package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.LOST;
import static dev.rensa.client.ScriptedWallet.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.SaleNotFinalException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.view.CustomerCard;
import dev.rensa.client.view.ShopSale;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a till's program learns about a sale or a refund that does not go smoothly. */
class TillDeskTest {

    private static final String SALE =
            "{'order':'7','asset':'a','symbol':'POINT','repeated':true,'state':'%s','earnState':'%s',"
                    + "'reasonCode':'account-frozen','refunds':[%s]}";

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final Rensa rensa = wallet.client().build();
    private final TillOrder order =
            rensa.till().sale("7", "CODE").spend(Quantity.of(120, "POINT")).earn(Quantity.of(5, "POINT"));

    @AfterEach
    void stop() {
        rensa.close();
        wallet.close();
    }

    @Test
    void shouldRepeatALostSaleAndWaitForItsEarnedPoints() {
        wallet.answers(
                LOST,
                answer(202, SALE.formatted("pending", "pending", ""), "Idempotency-Replayed", "true"),
                sale("final", "pending"),
                sale("final", "final"));

        ShopSale sale = order.sendAndWait();

        assertThat(sale.isEarned()).isTrue();
        assertThat(sale.isRepeated()).as("its own attempt is no repetition").isFalse();
        assertThat(wallet.requests)
                .extracting(ScriptedWallet.Request::line)
                .containsExactly("POST /sales", "POST /sales", "GET /sales/7", "GET /sales/7");
    }

    @Test
    void shouldReturnOnlyAPaidSale() {
        wallet.answers(sale("failed", "failed"));
        assertThatThrownBy(order::sendAndWait)
                .isInstanceOfSatisfying(
                        SaleFailedException.class, e -> assertThat(e.reason()).isEqualTo(RefusalReason.ACCOUNT_FROZEN));

        wallet.answers(sale("pending", "pending"), ScriptedWallet.problem(401, "credentials-refused"));
        assertThatThrownBy(order::sendAndWait).isInstanceOf(SaleNotFinalException.class);

        wallet.answers(sale("final", "failed"));
        assertThat(order.sendAndWait().isEarned()).isFalse();
    }

    @Test
    void shouldFollowItsOwnRefundAmongOthers() {
        String mine = "{'id':'mine','state':'%s'}";
        String other = "{'id':'other','state':'final'}";
        String pending = mine.formatted("pending");
        wallet.answers(
                answer(202, "{'refund':" + pending + ",'sale':" + SALE.formatted("final", "final", pending) + "}"),
                answer(200, SALE.formatted("final", "final", other + "," + mine.formatted("failed") + "," + other)));

        assertThatThrownBy(rensa.till().refund("7")::sendAndWait).isInstanceOf(SaleFailedException.class);
    }

    @Test
    void shouldRefuseAnAmountOfAnotherAsset() {
        wallet.answers(sale("final", "final"));

        assertThatThrownBy(rensa.till().refund("7").part(Quantity.of(30, "YEN"), "r1")::send)
                .hasMessage("order 7 was paid in POINT, not in YEN");
        assertThatThrownBy(() -> order.earn(Quantity.of(5, "YEN")).send()).hasMessageContaining("one asset");
        assertThat(wallet.requests).extracting(ScriptedWallet.Request::line).containsExactly("GET /sales/7");
    }

    @Test
    void shouldNotCallALostBalanceAnUnknownOutcome() {
        wallet.answers(LOST);

        try (Rensa impatient = wallet.client().retryTime(Duration.ZERO).build()) {
            assertThatThrownBy(() -> impatient.till().balance("CODE", "POINT"))
                    .isInstanceOf(WalletUnavailableException.class);
        }
    }

    @Test
    void shouldKeepTheSecretsOfACardOutOfLogs() {
        wallet.answers(answer(201, "{'id':'c','code':'7K3M','link':'card#s3cret','qr':'<svg/>'}"));

        CustomerCard card = rensa.cards().create("w");

        assertThat(card.link(URI.create("https://shop.example/money")))
                .contains(URI.create("https://shop.example/money/card#s3cret"));
        assertThat(card.toString()).doesNotContain("7K3M", "s3cret", "svg");
    }

    private static HttpHandler sale(String state, String earnState) {
        return answer(202, SALE.formatted(state, earnState, ""));
    }
}
