package dev.rensa.wallet.node;

import dev.rensa.service.node.NodeUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls several nodes at once. */
final class ParallelCalls {

    private ParallelCalls() {}

    /**
     * Uses one virtual thread per node, so that a slow node does not delay the others. An interrupt ends all calls,
     * which a stop of the wallet relies on. {@code Gatherers.mapConcurrent} would wait for them.
     */
    static <Q, A> List<A> map(List<Q> items, Function<Q, A> call) {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<A>> answers = items.stream()
                    .map(each -> executor.submit(() -> call.apply(each)))
                    .toList();
            return answers.stream().map(ParallelCalls::join).toList();
        }
    }

    /** Completes an answer on another thread, and waits for it. The calls may outlast the answer, but not an interrupt. */
    static <T> T await(CompletableFuture<T> answer, Supplier<T> calls) {
        List<Thread> caller = new ArrayList<>();
        try {
            return join(answer.completeAsync(calls, task -> caller.add(Thread.startVirtualThread(task))));
        } finally {
            if (Thread.currentThread().isInterrupted()) {
                caller.forEach(Thread::interrupt);
            }
        }
    }

    static <T> T join(Future<T> answer) {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted while waiting for a node", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a call to a node failed unexpectedly", e.getCause());
        }
    }
}
