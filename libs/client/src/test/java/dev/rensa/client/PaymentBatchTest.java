package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.LOST;
import static dev.rensa.client.ScriptedWallet.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PaymentBatchTest {

    private static final String REPLAY = "{'status':202,'replayed':true,'transfer':{'id':'t1','state':'final'}}";

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final Rensa rensa = wallet.client().build();

    PaymentBatchTest() throws IOException {}

    @AfterEach
    void close() {
        rensa.close();
        wallet.close();
    }

    @Test
    void shouldSayForEachOrderWhetherMoneyMayHaveMoved() {
        List<PaymentOrder> orders = orders(5);
        wallet.answers(results(
                REPLAY,
                "{'status':422,'problem':{'code':'insufficient-funds','outcome':'unpaid'}}",
                "{'status':404,'problem':{'code':'unknown-wallet'}}",
                "{'status':503,'problem':{'code':'no-answer-in-time'}}",
                "{'status':202,'approval':{'id':'a1','state':'awaiting-approval','requestedBy':'key:k'}}"));

        List<PaymentResult> results = rensa.payments().sendAllAndWait(orders);

        assertThat(results.get(0).payment().isRepeated()).isTrue();
        assertThat(results.subList(1, 5))
                .<Class<?>>map(result -> result.failure().orElseThrow().getClass())
                .containsExactly(
                        RefusalException.class,
                        UnknownOutcomeException.class,
                        UnknownOutcomeException.class,
                        ApprovalPendingException.class);
        assertThat(wallet.requests.get(0).body()).contains("{\"walletId\":\"w1\",\"idempotencyKey\":\"order-0\",");
    }

    @Test
    void shouldNotTakeItsOwnLostAttemptForAnEarlierOrder() {
        List<PaymentOrder> orders = orders(1);
        wallet.answers(LOST, results(REPLAY));

        assertThat(rensa.payments().sendAll(orders).get(0).payment().isRepeated())
                .isFalse();
    }

    @Test
    void shouldLeaveTheOutcomeOpenIfTheWholeRequestIsRefused() {
        List<PaymentOrder> orders = orders(2);
        wallet.answers(ScriptedWallet.problem(401, "unknown-key"));

        assertThatThrownBy(() -> rensa.payments().sendAll(orders)).isInstanceOf(UnknownOutcomeException.class);
    }

    @Test
    void shouldBelieveARefusalOfAFirstAttemptUnlessAnAnswerWasLost() {
        wallet.answers(answer(200, "{'id':'w1'}"));
        RensaWallet payer = rensa.wallets().get("w1");
        Supplier<List<Class<?>>> failures =
                () -> rensa
                        .payments()
                        .sendAll(List.of(payer.pay(Coins.of(1), "rns1shop"), payer.pay(Coins.of(2), "rns1shop")))
                        .stream()
                        .<Class<?>>map(result -> result.failure().orElseThrow().getClass())
                        .toList();
        HttpHandler refused = results(
                "{'status':404,'problem':{'code':'unknown-wallet'}}", "{'status':503,'problem':{'code':'busy'}}");

        wallet.answers(refused);
        assertThat(failures.get()).containsExactly(RefusalException.class, WalletUnavailableException.class);

        wallet.answers(LOST, refused);
        assertThat(failures.get()).containsOnly(UnknownOutcomeException.class);
    }

    @Test
    void shouldTakeOnlyPayments() {
        List<PaymentOrder> faucet = List.of(rensa.faucet(Coins.of(1), "rns1shop"));

        assertThatThrownBy(() -> rensa.payments().sendAll(faucet)).hasMessageContaining("POST /faucet");
    }

    private List<PaymentOrder> orders(int count) {
        wallet.answers(answer(200, "{'id':'w1'}"));
        RensaWallet payer = rensa.wallets().get("w1");
        return IntStream.range(0, count)
                .mapToObj(number -> payer.pay(Coins.of(1), "rns1shop").idempotencyKey("order-" + number))
                .toList();
    }

    private static HttpHandler results(String... results) {
        return answer(200, "{'results':[" + String.join(",", results) + "]}");
    }
}
