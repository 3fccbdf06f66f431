package dev.rensa.node.peer;

import dev.rensa.node.peer.message.WorkCost;
import dev.rensa.service.limit.TokenBucket;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the rate of a peer's announcements and requests with a token bucket that holds one second of work. Requests
 * pass only while there is memory for responses. Excess messages wait in order. Announcements have their own queue, so
 * blocked requests do not delay them. Waiting messages count as in flight, so the connection eventually stops reading.
 * The peer is not penalised. Thread-safe.
 */
final class WorkGate {

    /** The delay before waiting work is checked again. */
    static final long RETRY_MILLIS = 20;

    /** Runs a task after {@link #RETRY_MILLIS}, on a thread that may wait for the writer. */
    @FunctionalInterface
    interface Later {
        void run(Runnable task);
    }

    /**
     * Work that a peer causes.
     *
     * @param units what it costs ({@link WorkCost}); work of no units waits only in {@link #follow}
     * @param drop runs instead of the task when the connection ends before its turn comes
     */
    record Work(int units, Runnable task, Runnable drop) {}

    private final int unitsPerSecond;
    private final BooleanSupplier room;
    private final LongSupplier nanos;
    private final Later later;
    private final Queue<Work> told = new ArrayDeque<>();
    private final Queue<Work> asked = new ArrayDeque<>();

    /**
     * Starts empty, so that a peer gains nothing by reconnecting. Work larger than the bucket is paid for afterwards.
     */
    private final TokenBucket bucket;

    private boolean scheduled;
    private boolean open = true;

    WorkGate(int unitsPerSecond, BooleanSupplier room, LongSupplier nanos, Later later) {
        this.unitsPerSecond = unitsPerSecond;
        this.room = room;
        this.nanos = nanos;
        this.later = later;
        this.bucket = new TokenBucket(0, nanos.getAsLong());
    }

    /** Submits work that needs no response. It runs immediately or waits in order. */
    void tell(Work work) {
        pass(work, told);
    }

    /** Submits a request. It also waits until there is memory for the response. */
    void ask(Work work) {
        pass(work, asked);
    }

    /** Submits work that must not overtake what was told before it, even if it has no units. */
    void follow(Work work) {
        enqueue(work, told);
    }

    /** Drops all waiting and future work, because the peer is gone. */
    synchronized void close() {
        open = false;
        told.forEach(work -> work.drop().run());
        asked.forEach(work -> work.drop().run());
        told.clear();
        asked.clear();
    }

    private synchronized void pass(Work work, Queue<Work> lane) {
        if (work.units() == 0) {
            work.task().run();
        } else {
            enqueue(work, lane);
        }
    }

    private synchronized void enqueue(Work work, Queue<Work> lane) {
        if (open) {
            lane.add(work);
            drain();
        } else {
            work.drop().run();
        }
    }

    private synchronized void retry() {
        scheduled = false;
        drain();
    }

    private void drain() {
        while (!told.isEmpty() && take(told.element().units())) {
            told.remove().task().run();
        }
        while (!asked.isEmpty() && room.getAsBoolean() && take(asked.element().units())) {
            asked.remove().task().run();
        }
        if (!scheduled && !(told.isEmpty() && asked.isEmpty())) {
            scheduled = true;
            later.run(this::retry);
        }
    }

    private boolean take(int workUnits) {
        return workUnits == 0 || bucket.take(workUnits, unitsPerSecond, unitsPerSecond, nanos.getAsLong());
    }
}
