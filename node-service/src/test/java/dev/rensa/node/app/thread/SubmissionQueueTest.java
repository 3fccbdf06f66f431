package dev.rensa.node.app.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import dev.rensa.node.api.TestNetwork;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.Trial;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every submission completes and stops counting as waiting, whatever happens on the writer. */
class SubmissionQueueTest {

    private static final Transaction TRANSFER = TestNetwork.transfer(0, 0, 1, 10);

    private final WriterThread writer = new WriterThread(failure -> {});

    @BeforeEach
    void startWriter() {
        writer.start();
    }

    @AfterEach
    void stopWriter() {
        writer.stop(() -> {}, Patience.BOUND);
    }

    @Test
    void shouldAnswerAndCeaseToWait() throws Exception {
        SubmissionQueue queue = queue(
                (offered, whenDone) -> whenDone.accept(Collections.nCopies(offered.size(), new Admission.Pending())));

        assertThat(await(queue.submit(TRANSFER, Runnable::run))).isEqualTo(new Admission.Pending());
        assertThat(await(queue.submitAll(List.of(TRANSFER, TRANSFER), Runnable::run)))
                .hasSize(2);

        assertThat(queue.waiting()).isZero();
    }

    @Test
    void shouldHandOverATurnOfTheEventLoopAtOnceAndAnswerThere() throws Exception {
        List<Integer> batches = new ArrayList<>();
        SubmissionQueue queue = queue((offered, whenDone) -> {
            batches.add(offered.size());
            whenDone.accept(List.of(new Admission.Pending(), new Admission.Known()));
        });
        Queue<Runnable> loop = new ConcurrentLinkedQueue<>();
        CompletionStage<Admission> first = queue.submit(TRANSFER, loop::add);
        await(writer.call(() -> 0));
        CompletionStage<Admission> second = queue.submit(TRANSFER, loop::add);

        loop.remove().run();
        await(writer.call(() -> 0));

        assertThat(batches).containsExactly(2);
        assertThat(first).isNotDone();
        loop.forEach(Runnable::run);
        assertThat(first).isCompletedWithValue(new Admission.Pending());
        assertThat(second).isCompletedWithValue(new Admission.Known());
    }

    @Test
    void shouldReportAFailureAndContinue() throws Exception {
        List<Integer> calls = new ArrayList<>();
        SubmissionQueue queue = queue((offered, whenDone) -> {
            calls.add(offered.size());
            if (calls.size() <= 2) {
                throw new IllegalStateException("a mistake in the mempool");
            }
            whenDone.accept(List.of(new Admission.Known()));
        });

        assertThatThrownBy(() -> await(queue.submit(TRANSFER, Runnable::run)))
                .hasRootCauseMessage("a mistake in the mempool");
        assertThatThrownBy(() -> await(queue.submitAll(List.of(TRANSFER), Runnable::run)))
                .hasRootCauseMessage("a mistake in the mempool");
        assertThatThrownBy(() -> await(queue.tryOut(TRANSFER))).hasRootCauseMessage("nobody can try anything out");
        assertThat(await(queue.submit(TRANSFER, Runnable::run))).isEqualTo(new Admission.Known());

        assertThat(queue.waiting()).isZero();
    }

    @Test
    void shouldRefuseAtOnceWhenTheWriterCannotTakeMore() throws Exception {
        SubmissionQueue queue = queue(
                (offered, whenDone) -> whenDone.accept(Collections.nCopies(offered.size(), new Admission.Pending())));
        CountDownLatch goOn = new CountDownLatch(1);
        CountDownLatch holds = new CountDownLatch(1);
        writer.execute(() -> {
            holds.countDown();
            awaitQuietly(goOn);
        });
        // A writer that took this task later would free a place in the full queue.
        awaitQuietly(holds);
        while (writer.offer(() -> {})) {
            // Fills the queue behind the task that holds the writer up.
        }

        CompletionStage<Admission> single = queue.submit(TRANSFER, Runnable::run);
        CompletionStage<List<Admission>> batch = queue.submitAll(List.of(TRANSFER), Runnable::run);
        CompletionStage<Trial> trial = queue.tryOut(TRANSFER);

        assertRefused(single, RejectionReason.NOT_READY);
        assertRefused(batch, RejectionReason.NOT_READY);
        assertRefused(trial, RejectionReason.NOT_READY);
        assertThat(queue.waiting()).isZero();
        goOn.countDown();
        CompletionStage<Integer> emptied = writer.call(() -> 0);
        await(emptied);
        assertThat(await(queue.submit(TRANSFER, Runnable::run))).isEqualTo(new Admission.Pending());
    }

    @Test
    void shouldRefuseOnceTheNodeStops() {
        SubmissionQueue queue = queue((offered, whenDone) -> {});
        writer.stop(() -> {}, Patience.BOUND);

        assertRefused(queue.submit(TRANSFER, Runnable::run), RejectionReason.SHUTTING_DOWN);
        assertRefused(queue.submitAll(List.of(TRANSFER), Runnable::run), RejectionReason.SHUTTING_DOWN);
        assertThat(queue.waiting()).isZero();
    }

    private SubmissionQueue queue(SubmissionQueue.Intake intake) {
        return new SubmissionQueue(writer, intake, (transaction, whenDone) -> {
            throw new IllegalStateException("nobody can try anything out");
        });
    }

    private static void assertRefused(CompletionStage<?> stage, RejectionReason reason) {
        assertThatThrownBy(() -> await(stage))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.rejection().reason()).isEqualTo(reason));
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            assertThat(latch.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
