package dev.rensa.wallet.api.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.wallet.api.load.RequestAdmission;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.TransferRefusedException;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class RetriesTest {

    private final RequestLoad load = new RequestLoad();
    private final RequestAdmission admission = new RequestAdmission(load);
    private final Retries retries = new Retries(new WaitDeadlines(new CurrentVertxRequest()), admission);
    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void shouldWaitWithoutAPlaceAndThenTryAgainWithOne() throws Exception {
        List<Integer> placesAtLooks = new ArrayList<>();
        BooleanSupplier isHeldUp = () -> {
            placesAtLooks.add(load.requests());
            return placesAtLooks.size() < 3;
        };

        int placesAtSecondAttempt =
                admission.admit(() -> retries.afterObstacle(() -> true, () -> failOnce(WalletProblem.BUSY), isHeldUp));

        assertThat(placesAtLooks).containsExactly(1, 0, 0);
        assertThat(placesAtSecondAttempt).isOne();
        assertThat(load.requests()).isZero();
    }

    @Test
    void shouldNotTryAgainForAClientThatWaitsNoLonger() {
        assertOneAttempt(WalletProblem.BUSY, trueAtFirst(), () -> true);
    }

    @Test
    void shouldRepeatAWholeRequestAfterBackgroundWorkWithoutKeepingItsPlace() throws Exception {
        List<Integer> places = new ArrayList<>();
        CompletableFuture<Boolean> work = new CompletableFuture<>() {
            @Override
            public Boolean get(long timeout, TimeUnit unit) {
                return places.add(load.requests());
            }
        };

        admission.admit(() -> {
            if (attempts.incrementAndGet() == 1) {
                throw new TransferRefusedException(WalletProblem.BUSY, "comparing").until(work);
            }
            return places.add(load.requests());
        });

        assertThat(places).containsExactly(0, 1);
    }

    @Test
    void shouldNotDelayAShutdown() {
        retries.stop(new ShutdownDelayInitiatedEvent());

        assertOneAttempt(WalletProblem.BUSY, () -> true, trueAtFirst());
    }

    @Test
    void shouldRepeatNoOtherRefusal() {
        assertOneAttempt(WalletProblem.ORDER_TAKEN, () -> true, trueAtFirst());
    }

    @Test
    void shouldRepeatNothingThatIsBusyForAnotherReason() {
        assertOneAttempt(WalletProblem.BUSY, () -> true, () -> false);
    }

    private void assertOneAttempt(WalletProblem refusal, BooleanSupplier hasClient, BooleanSupplier isHeldUp) {
        assertThatThrownBy(() -> retries.afterObstacle(hasClient, () -> failOnce(refusal), isHeldUp))
                .isInstanceOf(TransferRefusedException.class);
        assertThat(attempts).hasValue(1);
    }

    /** Later attempts return the number of places in use. */
    private int failOnce(WalletProblem refusal) {
        if (attempts.incrementAndGet() == 1) {
            throw new TransferRefusedException(refusal, "not now");
        }
        return load.requests();
    }

    private static BooleanSupplier trueAtFirst() {
        AtomicInteger calls = new AtomicInteger();
        return () -> calls.incrementAndGet() == 1;
    }
}
