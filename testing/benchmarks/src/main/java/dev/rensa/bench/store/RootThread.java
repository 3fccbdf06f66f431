package dev.rensa.bench.store;

import dev.rensa.node.app.thread.BackgroundThread;
import dev.rensa.node.chain.state.BackgroundWork;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The node's thread for state roots. The thread that connects blocks takes the results, as a node's writer does. */
final class RootThread implements BackgroundWork, AutoCloseable {

    private static final long TIMEOUT_MINUTES = 10;

    /** The ledger has at most two tasks open. */
    private final BlockingQueue<Runnable> results = new LinkedBlockingQueue<>();

    private final BackgroundThread thread = new BackgroundThread("rensa-state", results::add);
    private int open;
    private volatile long lastNanos;

    @Override
    public <T> void compute(Supplier<T> work, Consumer<T> whenDone) {
        open++;
        thread.compute(
                () -> {
                    long began = System.nanoTime();
                    T result = work.get();
                    lastNanos = System.nanoTime() - began;
                    return result;
                },
                whenDone);
    }

    /** Takes the results that have arrived. */
    void takeFinished() {
        while (!results.isEmpty()) {
            open--;
            results.remove().run();
        }
    }

    /** Waits for all results and takes them. */
    void takeAll() {
        try {
            for (; open > 0; open--) {
                Runnable result = results.poll(TIMEOUT_MINUTES, TimeUnit.MINUTES);
                if (result == null) {
                    throw new IllegalStateException("a state root took more than " + TIMEOUT_MINUTES + " minutes");
                }
                result.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a state root was computed", e);
        }
    }

    /** How long the last root took. */
    double lastMillis() {
        return lastNanos / 1e6;
    }

    @Override
    public void close() {
        thread.close();
    }
}
