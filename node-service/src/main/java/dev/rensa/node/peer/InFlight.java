package dev.rensa.node.peer;

import org.jspecify.annotations.Nullable;

/**
 * Counts the messages of one peer that were received but not yet processed by the writer. Reading pauses at the limit
 * and resumes at half of it. Thread-safe.
 */
final class InFlight {

    private final int maximumMessages;
    private final long maximumBytes;
    private int messages;
    private long bytes;
    private @Nullable Runnable whenDrained;

    InFlight(int maximumMessages, long maximumBytes) {
        this.maximumMessages = maximumMessages;
        this.maximumBytes = maximumBytes;
    }

    synchronized boolean hasRoom() {
        return messages < maximumMessages && bytes < maximumBytes;
    }

    synchronized void add(int messageBytes) {
        messages++;
        bytes += messageBytes;
    }

    void release(int messageBytes) {
        Runnable task;
        synchronized (this) {
            messages--;
            bytes -= messageBytes;
            task = takeIfDrained();
        }
        if (task != null) {
            task.run();
        }
    }

    /** Runs the task once, when half of the capacity is free: immediately, or on the thread that frees it. */
    void whenDrained(Runnable task) {
        Runnable now;
        synchronized (this) {
            whenDrained = task;
            now = takeIfDrained();
        }
        if (now != null) {
            now.run();
        }
    }

    private @Nullable Runnable takeIfDrained() {
        if (messages > maximumMessages / 2 || bytes > maximumBytes / 2) {
            return null;
        }
        Runnable task = whenDrained;
        whenDrained = null;
        return task;
    }
}
