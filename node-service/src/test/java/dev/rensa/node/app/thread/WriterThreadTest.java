package dev.rensa.node.app.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.link.WakeUps;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriterThreadTest {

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
    void shouldRunPriorityTasksFirst() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        List<String> order = new ArrayList<>();
        writer.execute(() -> await(gate));
        writer.execute(() -> order.add("waiting"));
        CompletionStage<Boolean> soon = writer.callSoon(() -> order.add("soon"));
        CompletionStage<Boolean> last = writer.call(() -> order.add("last"));

        gate.countDown();
        soon.toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        last.toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);

        assertThat(order).containsExactly("soon", "waiting", "last");
    }

    @Test
    void shouldWakeForAPriorityTask() throws Exception {
        CompletionStage<String> soon = writer.callSoon(() -> "done");

        assertThat(soon.toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS))
                .isEqualTo("done");
    }

    @Test
    void shouldStopAfterTheCurrentTaskDespiteAFullQueue() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch gate = new CountDownLatch(1);
        List<String> order = new CopyOnWriteArrayList<>();
        writer.execute(() -> {
            started.countDown();
            await(gate);
            order.add("under way");
        });
        started.await(Patience.SECONDS, TimeUnit.SECONDS);
        for (int i = 0; i < 1_000; i++) {
            writer.execute(() -> order.add("waiting"));
        }

        Thread stop = Thread.startVirtualThread(() -> writer.stop(() -> order.add("last"), Patience.BOUND));
        while (!writer.isStopping()) {
            Thread.onSpinWait();
        }
        gate.countDown();
        stop.join(Patience.BOUND);

        assertThat(order).containsExactly("under way", "last");
        assertThat(writer.hasEnded()).isTrue();
    }

    /** Peers bring their tasks on threads that must not wait, so clients may not fill the queue. */
    @Test
    void shouldRefuseClientsBeforePeersHaveToWait() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        writer.execute(() -> await(gate));
        int offered = 0;
        while (writer.offer(() -> {})) {
            offered++;
        }

        CompletionStage<String> fromPeer = writer.call(() -> "heard");
        gate.countDown();

        assertThat(offered).isPositive();
        assertThat(fromPeer.toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS))
                .isEqualTo("heard");
    }

    @Test
    void shouldRunDueTimersAfterWaitingTasksUnlessCancelled() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        CompletableFuture<Boolean> last = new CompletableFuture<>();
        List<String> order = new ArrayList<>();
        writer.execute(() -> {
            await(gate);
            writer.after(Long.MAX_VALUE, () -> order.add("never"));
            writer.after(0, () -> order.add("cancelled")).cancel();
            writer.after(0, () -> order.add("timeout"));
            writer.after(5, () -> last.complete(true));
        });
        writer.execute(() -> order.add("answer"));

        gate.countDown();
        last.get(Patience.SECONDS, TimeUnit.SECONDS);

        assertThat(order).containsExactly("answer", "timeout");
    }

    @Test
    void shouldWakeForATimerOfAnotherThread() throws Exception {
        Thread thread =
                writer.call(Thread::currentThread).toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        while (thread.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        CountDownLatch ran = new CountDownLatch(1);

        writer.after(1, ran::countDown);

        assertThat(ran.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shouldWakeForTasksThatCameTogether() throws Exception {
        CountDownLatch ran = new CountDownLatch(2);
        Thread thread =
                writer.call(Thread::currentThread).toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        Patience.until("the writer sleeps", () -> thread.getState() == Thread.State.TIMED_WAITING);

        WakeUps.together(() -> {
            writer.execute(ran::countDown);
            writer.execute(ran::countDown);
        });

        assertThat(ran.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    private static void await(CountDownLatch gate) {
        try {
            gate.await(Patience.SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
