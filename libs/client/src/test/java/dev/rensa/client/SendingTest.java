package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.LOST;
import static dev.rensa.client.ScriptedWallet.answer;
import static dev.rensa.client.ScriptedWallet.payment;
import static dev.rensa.client.ScriptedWallet.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.AccessKey;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import dev.rensa.fixture.WalletAnswer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the library repeats, and what it tells about money when it gives up. */
class SendingTest {

    private final ScriptedWallet wallet = new ScriptedWallet();
    private final Rensa rensa = wallet.client().build();
    private final Rensa impatient = wallet.client().retryTime(Duration.ZERO).build();
    private final PaymentOrder order = order(rensa);

    @AfterEach
    void stop() {
        rensa.close();
        impatient.close();
        wallet.close();
    }

    @Test
    void shouldRepeatAPaymentWithTheSameKeyAndBody() {
        wallet.answers(LOST, problem(503, "no-answer-in-time"), problem(503, "busy"), payment("requested"));

        assertThat(order.send().state()).isEqualTo(PaymentState.REQUESTED);

        assertThat(wallet.header("Idempotency-Key")).hasSize(4).containsOnly(order.idempotencyKey());
        assertThat(wallet.requests)
                .extracting(ScriptedWallet.Request::body)
                .containsOnly("{\"address\":\"a\",\"amount\":100000000}");
        assertThat(wallet.header("Prefer")).noneMatch(value -> value != null && value.contains("wait"));
        assertThat(wallet.header("X-Rensa-Api-Key")).containsOnly(ScriptedWallet.KEY);
        assertThat(order(rensa).idempotencyKey()).isNotEqualTo(order.idempotencyKey());
    }

    @Test
    void shouldPayWhileTheApplicationBlocksTheCommonPool() {
        Semaphore release = new Semaphore(0);
        int workers = ForkJoinPool.getCommonPoolParallelism();
        for (int i = 0; i < workers; i++) {
            ForkJoinPool.commonPool().execute(release::acquireUninterruptibly);
        }
        wallet.answers(payment("requested"));

        try {
            assertThat(order(impatient).send().state()).isEqualTo(PaymentState.REQUESTED);
        } finally {
            release.release(workers);
        }
    }

    @Test
    void shouldTellARepeatedOrderFromItsOwnSecondAttempt() {
        HttpHandler replay = answer(202, "{'id':'p1','state':'requested'}", "Idempotency-Replayed", "true");

        wallet.answers(problem(503, "busy"), replay, payment("final"));
        assertThat(order.sendAndWait().isRepeated()).isTrue();

        wallet.answers(LOST, replay, payment("final"));
        assertThat(order.sendAndWait().isRepeated()).isFalse();
    }

    @Test
    void shouldKeepNamesThatProxiesChangeOutOfThePath() {
        wallet.answers(answer(200, "{}"));

        rensa.contacts().saveDistinct("Mori;Osaka", "a", "");
        rensa.contacts().delete("A/B");
        rensa.contacts().save("Mori Inc.", "a", "");

        assertThat(wallet.requests)
                .extracting(ScriptedWallet.Request::line)
                .containsExactly(
                        "PUT /contacts?name=Mori%3BOsaka",
                        "DELETE /contacts?name=A%2FB", "PUT /contacts?name=Mori%20Inc.");
        assertThat(wallet.header("Prefer")).startsWith("names=distinct").containsOnlyOnce("names=distinct");
    }

    @Test
    void shouldNotRepeatACallWithoutAKeyThatMayHaveWorked() {
        wallet.answers(problem(503, "busy"), LOST, answer(201, "{}"));

        assertThatThrownBy(() -> rensa.wallets().create(NewWallet.labelled("shop")))
                .isInstanceOf(UnknownOutcomeException.class);

        assertThat(wallet.requests).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellWhatAFirstAnswerMeans(WalletAnswer first) {
        wallet.answers(answer(first.status(), first.body()));

        assertThatThrownBy(order(impatient)::send)
                .isInstanceOf(
                        switch (first.meaning()) {
                            case UNPAID, REFUSED -> RefusalException.class;
                            case NOT_NOW -> WalletUnavailableException.class;
                            case UNKNOWN -> UnknownOutcomeException.class;
                        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldStayInDoubtAfterALostAnswer(WalletAnswer second) {
        // The long pause ends the library's own repetitions.
        wallet.answers(LOST, answer(second.status(), second.body(), "Retry-After", "3600"));

        assertThatThrownBy(order::send)
                .isInstanceOf(second.endsDoubt() ? RefusalException.class : UnknownOutcomeException.class);
        assertThatThrownBy(order(rensa).idempotencyKey(order.idempotencyKey())::send)
                .isInstanceOf(
                        second.meaning() == WalletAnswer.Meaning.NOT_NOW
                                ? WalletUnavailableException.class
                                : second.endsDoubt() ? RefusalException.class : UnknownOutcomeException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"KEY_REVOKED", "LOCKED", "LOCKED_AND_UNPAID", "NEW_CODE"})
    void shouldNeedNoMemoryOfAnEarlierProcess(WalletAnswer refusal) {
        wallet.answers(answer(refusal.status(), refusal.body()));
        TillOrder sale = impatient.till().sale("7", "1234").spend(new Quantity(BigDecimal.ONE, "POINT"));

        for (Supplier<?> send : List.<Supplier<?>>of(order(impatient).idempotencyKey("own")::send, sale::send)) {
            assertThatThrownBy(send::get)
                    .isInstanceOf(refusal.endsDoubt() ? RefusalException.class : UnknownOutcomeException.class);
        }
    }

    @Test
    void shouldStayInDoubtAfterAnAcceptedOrder() {
        wallet.answers(payment("submitted"), problem(401, "credentials-refused"));
        order.send();

        assertThatThrownBy(order::send)
                .isInstanceOfSatisfying(
                        UnknownOutcomeException.class,
                        e -> assertThat(e.refusal()).isPresent());
    }

    @Test
    void shouldStayInDoubtAboutARefundThatIsOrderedAgain() {
        TillDesk till = impatient.till();
        Quantity point = new Quantity(BigDecimal.ONE, "POINT");
        wallet.answers(
                LOST,
                problem(401, "unauthenticated"),
                answer(200, "{'order':'7','symbol':'POINT'}"),
                LOST,
                problem(401, "unauthenticated"));

        for (Supplier<TillRefundOrder> refund : List.<Supplier<TillRefundOrder>>of(
                () -> till.refund("7"), () -> till.refund("7").part(point, "r1"))) {
            assertThatThrownBy(refund.get()::send).isInstanceOf(UnknownOutcomeException.class);
            assertThatThrownBy(refund.get()::send)
                    .isInstanceOf(UnknownOutcomeException.class)
                    .hasMessageContaining("was refused");
        }
    }

    @Test
    void shouldStayInDoubtAboutAnApprovalThatWasRefusedAfterARestore() {
        String refused = "{'id':'a1','state':'refused','requestedBy':'key:clerk','restored':%s}";
        wallet.answers(answer(202, refused.formatted(true)), answer(202, refused.formatted(false)));

        assertThatThrownBy(order::send).isInstanceOf(UnknownOutcomeException.class);
        assertThatThrownBy(order::send).isInstanceOf(RefusalException.class);
    }

    @Test
    void shouldStayInDoubtAboutAnOrderThatWaitsForApproval() {
        wallet.answers(
                answer(202, "{'id':'a1','state':'awaiting-approval','requestedBy':'key:clerk'}"),
                problem(423, "locked"));

        assertThatThrownBy(order::send).isInstanceOf(ApprovalPendingException.class);
        assertThatThrownBy(order::send).isInstanceOf(UnknownOutcomeException.class);
    }

    @Test
    void shouldNameTheKeyAndTheRefusalOfARepetition() {
        wallet.answers(LOST, problem(423, "locked"));

        assertThatThrownBy(order::send).isInstanceOfSatisfying(UnknownOutcomeException.class, e -> {
            assertThat(e.idempotencyKey()).contains(order.idempotencyKey());
            assertThat(e).hasCauseInstanceOf(RefusalException.class);
        });
    }

    @Test
    void shouldNotHideAPaymentBehindAFailureOfTheTokenSupplier() {
        Deque<String> tokens = new ArrayDeque<>();
        try (Rensa client = wallet.client().bearerToken(tokens::remove).build()) {
            tokens.add("only one");
            wallet.answers(LOST);
            assertThatThrownBy(order(client)::send).isInstanceOf(UnknownOutcomeException.class);

            tokens.add("only one");
            wallet.answers(payment("submitted"));
            assertThatThrownBy(order(client)::sendAndWait).isInstanceOf(NotFinalException.class);
        }
    }

    @Test
    void shouldSayThatNothingWasPaidOnlyWhereThatIsCertain() {
        wallet.answers(answer(200, "{}"));
        assertThatThrownBy(order(impatient)::send).isInstanceOf(UnknownOutcomeException.class);
        wallet.answers(LOST);
        assertThatThrownBy(impatient::status).isInstanceOf(WalletUnavailableException.class);
        wallet.close();
        assertThatThrownBy(order(impatient)::send).isInstanceOf(WalletUnavailableException.class);
    }

    @Test
    void shouldGiveUpOnAnAnswerThatStopsInItsBody() {
        wallet.answers(exchange -> {
            exchange.sendResponseHeaders(202, 100);
            exchange.getResponseBody().flush();
        });

        try (Rensa hasty = wallet.client()
                .retryTime(Duration.ZERO)
                .timeout(Duration.ofMillis(100))
                .build()) {
            assertThatThrownBy(order(hasty)::send).isInstanceOf(UnknownOutcomeException.class);
        }
    }

    @Test
    void shouldNotReturnBeforeRetryAfter() {
        wallet.answers(problem(429, "too-many-requests", "Retry-After", "3600"), payment("final"));

        assertThatThrownBy(order::send).isInstanceOf(WalletUnavailableException.class);
        assertThat(wallet.requests).hasSize(1);

        wallet.answers(problem(429, "too-many-requests", "Retry-After", "1"), payment("final"));
        order.send();
        assertThat(wallet.requests.get(1).nanos() - wallet.requests.get(0).nanos())
                .isGreaterThan(999_000_000);
    }

    @Test
    void shouldReportARefusalAtOnce() {
        wallet.answers(problem(422, "account-frozen"), problem(429, "code-of-tomorrow"), payment("final"));

        assertThatThrownBy(order::sendAndWait).isInstanceOfSatisfying(RefusalException.class, e -> {
            assertThat(e.reason()).isEqualTo(RefusalReason.ACCOUNT_FROZEN);
            assertThat(e.detail()).isEqualTo("because");
            assertThat(e.operation()).hasValue(1);
        });
        assertThatThrownBy(order(rensa)::sendAndWait).isInstanceOfSatisfying(RefusalException.class, e -> {
            assertThat(e.reason()).isEqualTo(RefusalReason.OTHER);
            assertThat(e.code()).isEqualTo("code-of-tomorrow");
        });
    }

    @Test
    void shouldWaitThroughUnknownStatesAndOutages() {
        wallet.answers(payment("submitted"), payment("state-of-tomorrow"), problem(503, "no-node"), payment("final"));

        assertThat(order(impatient).sendAndWait().isFinal()).isTrue();

        assertThat(wallet.header("Prefer")).containsOnly("wait=10");
        assertThat(wallet.requests.get(3).line()).isEqualTo("GET /transfers/p1");
    }

    @Test
    void shouldNotTakeAWalletWithAnotherReference() {
        wallet.answers(answer(200, "{'wallets':[{'id':'oldest'}]}"));

        assertThat(impatient.wallets().find("customer-1234")).isEmpty();
    }

    @Test
    void shouldReturnOnlyAFinalPaymentFromAWait() {
        wallet.answers(payment("failed"));
        assertThatThrownBy(order::sendAndWait)
                .isInstanceOfSatisfying(
                        PaymentFailedException.class,
                        e -> assertThat(e.reason()).isEqualTo(RefusalReason.ACCOUNT_FROZEN));

        wallet.answers(payment("mined"));
        assertThatThrownBy(() -> order.sendAndWait(Duration.ofMillis(50))).isInstanceOf(NotFinalException.class);

        wallet.answers(payment("submitted"), problem(401, "credentials-refused"));
        assertThatThrownBy(order::sendAndWait)
                .isInstanceOfSatisfying(
                        NotFinalException.class,
                        e -> assertThat(e.payment().id()).isEqualTo("p1"));
    }

    @Test
    void shouldNotTakeAPayoutWithAnUnpaidLineForASuccess() {
        String payout = "{'id':'o1','walletId':'w','lines':3,'states':%s}";
        wallet.answers(
                answer(200, "{'id':'w'}"),
                answer(202, payout.formatted("{'requested':3}")),
                answer(200, "{'payout':" + payout.formatted("{'final':2,'failed':1}") + "}"));
        PayoutOrder three = rensa.wallets().get("w").payout(Collections.nCopies(3, PayoutEntry.of(Coins.of(1), "a")));

        assertThatThrownBy(three::sendAndWait)
                .isInstanceOfSatisfying(
                        PayoutIncompleteException.class,
                        e -> assertThat(e.payout().unpaidLines()).isOne());
        assertThatThrownBy(three.asset("POINT")::send).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldFollowAnApprovalToItsEnd() {
        wallet.answers(
                answer(202, "{'id':'a1','requestedBy':'till','state':'awaiting-approval'}"),
                answer(202, "{'id':'a1','requestedBy':'till','state':'refused'}"),
                answer(202, "{'id':'a1','requestedBy':'till','state':'approved','transferId':'p1'}"),
                payment("final"));

        assertThatThrownBy(order::sendAndWait).isInstanceOf(ApprovalPendingException.class);
        assertThatThrownBy(order::sendAndWait).isInstanceOf(RefusalException.class);
        assertThat(order.sendAndWait().id()).isEqualTo("p1");
    }

    @Test
    void shouldReadPagesOnlyWhenTheyAreReached() {
        wallet.answers(
                answer(200, "{'transfers':[{'id':'3'}],'next':'3'}"),
                answer(200, "{'transfers':[{'id':'2'}],'next':'2'}"));

        assertThat(rensa.payments()
                        .sent(Where.any().memo("a&b +連"))
                        .all()
                        .limit(2)
                        .map(Payment::id))
                .containsExactly("3", "2");

        String first = "GET /transfers?asset=all&memo=a%26b%20%2B%E9%80%A3";
        assertThat(wallet.requests)
                .extracting(ScriptedWallet.Request::line)
                .containsExactly(first, first + "&before=3");
    }

    @Test
    void shouldKeepSecretsOutOfMessagesAndRedirects() {
        wallet.answers(answer(201, "{'id':'k','secret':'very-secret'}"), answer(307, "", "Location", "/elsewhere"));

        AccessKey key = rensa.keys().create("till", AccessKey.Role.SPENDER);

        assertThat(key.secret()).contains("very-secret");
        assertThat(List.of(key, rensa, NewWallet.labelled("a").mnemonic("very-secret"))
                        .toString())
                .doesNotContain("very-secret");
        assertThatThrownBy(rensa::status).isInstanceOf(RefusalException.class);
        assertThat(wallet.requests).hasSize(2);
        try (Rensa broken = wallet.client().apiKey("very-secret\nkey").build()) {
            assertThatThrownBy(broken::status)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageNotContaining("very-secret");
        }
    }

    private static PaymentOrder order(Rensa client) {
        return client.faucet(Coins.of(1), "a");
    }
}
