package dev.rensa.service.loop;

import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * A thread that repeats one step until it is closed. A step that fails is logged, and the next one follows after a
 * pause, so that a lasting failure does not fill the log.
 */
public final class WorkLoop implements AutoCloseable {

    /** Work that is repeated. */
    @FunctionalInterface
    public interface Step {
        /** Ends early when the thread is interrupted, which {@link WorkLoop#close} does. */
        void run() throws InterruptedException;
    }

    private static final Logger LOG = Logger.getLogger(WorkLoop.class);

    private final Step step;
    private final Duration pause;
    private final Duration timeout;
    private final Runnable last;
    private final Thread thread;
    private volatile boolean closed;

    /**
     * Prepares the thread.
     *
     * @param name of the thread, which also names the work in the log
     * @param pause after a step that failed
     * @param timeout longest wait for the step in progress when the loop is closed
     */
    public WorkLoop(String name, Duration pause, Duration timeout, Step step) {
        this(name, pause, timeout, step, () -> {});
    }

    /**
     * Prepares a thread with a final action.
     *
     * @param last runs on the loop's thread after the last step
     */
    public WorkLoop(String name, Duration pause, Duration timeout, Step step, Runnable last) {
        this.step = step;
        this.last = last;
        this.pause = pause;
        this.timeout = timeout;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
    }

    /** Starts it; may be called once. */
    public void start() {
        thread.start();
    }

    /** Whether {@link #close} was called, so that a long step can end early. */
    public boolean isClosed() {
        return closed;
    }

    /** The loop's thread, for example to wake it. */
    public Thread thread() {
        return thread;
    }

    /** Interrupts the step in progress and waits for its end. Does nothing to a loop that was never started. */
    @Override
    public void close() {
        closed = true;
        if (thread.getState() == Thread.State.NEW) {
            return;
        }
        thread.interrupt();
        try {
            thread.join(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (!closed) {
            try {
                step.run();
            } catch (InterruptedException e) {
                // close() interrupts; the loop's condition decides.
            } catch (RuntimeException | Error e) {
                if (!closed) {
                    LOG.error(thread.getName() + " failed; retrying", e);
                    pauseAfterFailure();
                }
            }
        }
        var _ = Thread.interrupted();
        last.run();
    }

    private void pauseAfterFailure() {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            // The same.
        }
    }
}
