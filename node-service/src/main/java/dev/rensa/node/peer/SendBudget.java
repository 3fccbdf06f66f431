package dev.rensa.node.peer;

import java.util.concurrent.atomic.AtomicLong;

/** The memory shared by the send queues of all peers. Thread-safe. */
final class SendBudget {

    /** The part of the budget that is reserved for this node's own announcements and requests. */
    private static final int OWN_PART = 4;

    private final long maximumBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    SendBudget(long maximumBytes) {
        this.maximumBytes = maximumBytes;
    }

    /** Counts a frame that waits. */
    void add(int bytes) {
        usedBytes.addAndGet(bytes);
    }

    void remove(int bytes) {
        usedBytes.addAndGet(-bytes);
    }

    /** Whether a further long answer should be made. */
    boolean hasRoomForAnswers() {
        return usedBytes.get() < maximumBytes - maximumBytes / OWN_PART;
    }

    /** Whether no further long frame at all should be made. */
    boolean isFull() {
        return usedBytes.get() >= maximumBytes;
    }

    long usedBytes() {
        return usedBytes.get();
    }
}
