package dev.rensa.service.batch;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Takes batches from a queue. While several clients are at work, it lets a burst of their requests end first. A client
 * that is alone never waits. One thread fills batches.
 */
public final class Gathering<T> {

    /** A burst has ended if nothing arrives for this time. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final int MAX_PAUSES = 5;

    /** So many requests in one batch show that several clients are at work. */
    private static final int SEVERAL = 3;

    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BlockingQueue<T> queue;
    private final int maxSize;
    private final Predicate<T> mayWait;
    private final Runnable pause;
    private volatile long busyUntilNanos = System.nanoTime();

    /** An item that may not wait ends the gathering. */
    public Gathering(BlockingQueue<T> queue, int maxSize, Predicate<T> mayWait) {
        this(queue, maxSize, mayWait, () -> LockSupport.parkNanos(PAUSE_NANOS));
    }

    Gathering(BlockingQueue<T> queue, int maxSize, Predicate<T> mayWait, Runnable pause) {
        this.queue = queue;
        this.maxSize = maxSize;
        this.mayWait = mayWait;
        this.pause = pause;
    }

    /** Adds items to a batch that has its first one. An interrupt ends the wait, and loses no item. */
    public void fill(List<T> batch) {
        drainTo(batch);
        for (int pauses = 0; pauses < MAX_PAUSES && mayGrow(batch); pauses++) {
            pause.run();
            if (drainTo(batch) == 0) {
                return;
            }
        }
    }

    /** Whether several requests have lately come together. Thread-safe. */
    public boolean isBusy() {
        return busyUntilNanos - System.nanoTime() > 0;
    }

    private boolean mayGrow(List<T> batch) {
        return isBusy() && batch.size() < maxSize && batch.stream().allMatch(mayWait);
    }

    private int drainTo(List<T> batch) {
        int added = queue.drainTo(batch, maxSize - batch.size());
        if (batch.stream().filter(mayWait).limit(SEVERAL).count() == SEVERAL) {
            busyUntilNanos = System.nanoTime() + BUSY_NANOS;
        }
        return added;
    }
}
