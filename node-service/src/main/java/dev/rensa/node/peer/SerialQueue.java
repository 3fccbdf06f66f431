package dev.rensa.node.peer;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs tasks one after another, in order, on threads that many such queues share. The producer limits its length: a
 * connection stops reading when too much of what it received is in flight.
 */
final class SerialQueue {

    private final Executor threads;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean running;

    SerialQueue(Executor threads) {
        this.threads = threads;
    }

    void execute(Runnable task) {
        if (add(task)) {
            schedule();
        }
    }

    /** Runs a short task on the calling thread, unless earlier tasks are unfinished. */
    void executeHereIfIdle(Runnable task) {
        if (add(task)) {
            runOne();
        }
    }

    /** Returns whether the queue was idle. The caller must then get the task run. */
    private boolean add(Runnable task) {
        synchronized (tasks) {
            tasks.add(task);
            boolean wasIdle = !running;
            running = true;
            return wasIdle;
        }
    }

    private void schedule() {
        try {
            threads.execute(this::runOne);
        } catch (RejectedExecutionException e) {
            // The threads ended with the transport, so the remaining tasks are not needed.
            synchronized (tasks) {
                tasks.clear();
                running = false;
            }
        }
    }

    /** One task per turn, so that a busy peer does not hold a thread that others wait for. */
    private void runOne() {
        Runnable task;
        synchronized (tasks) {
            task = tasks.remove();
        }
        try {
            task.run();
        } finally {
            boolean more;
            synchronized (tasks) {
                more = !tasks.isEmpty();
                running = more;
            }
            if (more) {
                schedule();
            }
        }
    }
}
