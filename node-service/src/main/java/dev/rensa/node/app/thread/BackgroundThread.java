package dev.rensa.node.app.thread;

import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.StorageException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A thread that runs background tasks for the writer, one at a time. Callers must limit how many tasks they submit. */
public final class BackgroundThread implements BackgroundWork, AutoCloseable {

    private final String name;
    private final Executor writer;
    private final ThreadPoolExecutor thread;

    public BackgroundThread(String name, Executor writer) {
        this.name = name;
        this.writer = writer;
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name).daemon().factory());
    }

    @Override
    public <T> void compute(Supplier<T> work, Consumer<T> whenDone) {
        try {
            thread.execute(() -> run(work, whenDone));
        } catch (RejectedExecutionException e) {
            // The node is stopping, so the result is no longer needed.
        }
    }

    private <T> void run(Supplier<T> work, Consumer<T> whenDone) {
        T result;
        try {
            result = work.get();
        } catch (StorageException e) {
            postToWriter(() -> {
                throw e;
            });
            return;
        } catch (RuntimeException | Error e) {
            postToWriter(() -> {
                throw new AssertionError(name + " failed", e);
            });
            return;
        }
        postToWriter(() -> whenDone.accept(result));
    }

    private void postToWriter(Runnable task) {
        try {
            writer.execute(task);
        } catch (RejectedExecutionException e) {
            // The node is stopping: what was computed is not needed any more.
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
