package dev.rensa.client;

import static dev.rensa.client.ScriptedWallet.answer;
import static dev.rensa.client.ScriptedWallet.payment;
import static dev.rensa.client.ScriptedWallet.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.PayoutSummary;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A setting or an argument is refused before anything is sent, or it works. */
class SettingsTest {

    private static final Duration ENDLESS = ChronoUnit.FOREVER.getDuration();

    private final ScriptedWallet wallet = new ScriptedWallet();

    @AfterEach
    void stop() {
        wallet.close();
    }

    @Test
    void shouldPayWithEndlessLimits() {
        wallet.answers(problem(503, "busy"), payment("pending"), payment("final"));

        try (Rensa rensa = wallet.client()
                .timeout(ENDLESS)
                .retryTime(ENDLESS)
                .waitTime(ENDLESS)
                .build()) {
            assertThat(rensa.faucet(Coins.of(1), "a").sendAndWait().isFinal()).isTrue();
            assertThat(rensa.connection()
                            .json(HttpCall.get("transfers", "p1").waitFor(ENDLESS))
                            .text("id"))
                    .isEqualTo("p1");
        }
    }

    @Test
    void shouldTakeAnyNegativeWaitAsNone() {
        wallet.answers(payment("pending"));

        try (Rensa rensa = wallet.client().build()) {
            assertThatThrownBy(() -> rensa.faucet(Coins.of(1), "a").sendAndWait(ENDLESS.negated()))
                    .isInstanceOf(NotFinalException.class);
        }
    }

    @Test
    void shouldRefuseSettingsWithWhichNoCallCanSucceed() {
        assertThatThrownBy(() -> wallet.client().timeout(Duration.ZERO).build()).hasMessageContaining("timeout");
        assertThatThrownBy(() -> wallet.client().timeout(null).build()).hasMessageContaining("timeout");
        assertThatThrownBy(() -> wallet.client().retryTime(null).build()).hasMessageContaining("retryTime");
        assertThatThrownBy(() -> wallet.client().waitTime(null).build()).hasMessageContaining("waitTime");
    }

    @Test
    void shouldNotHideAnAcceptedPayoutBehindAFailureOfItsObserver() {
        wallet.answers(answer(200, "{}"));
        PayoutSummary accepted = new PayoutSummary(
                JsonObject.parse("{'id':'o','walletId':'w','lines':2,'states':{'pending':2}}".replace('\'', '"')));

        try (Rensa rensa = wallet.client().build()) {
            assertThatThrownBy(() -> rensa.payments().awaitFinal(accepted, ENDLESS, payout -> {
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(PayoutIncompleteException.class)
                    .hasCauseInstanceOf(ArithmeticException.class);
        }
    }
}
