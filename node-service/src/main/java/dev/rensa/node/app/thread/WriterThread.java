package dev.rensa.node.app.thread;

import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.service.limit.RateLimitedLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The only thread that changes the ledger, the mempool and the state of peers. Tasks run in order of arrival.
 * Submitting to a full queue blocks, which applies backpressure to the producers.
 */
public final class WriterThread implements Executor, Timers {

    /** Tasks that may wait. Every source of tasks has a smaller bound of its own, so this is met only in a flood. */
    private static final int MAX_WAITING = 65_536;

    /**
     * The part of the queue for tasks that can be refused. The rest is for peers, whose event loops would otherwise
     * block.
     */
    private static final int MAX_OFFERED = MAX_WAITING / 2;

    private static final Logger LOG = Logger.getLogger(WriterThread.class);

    /** Limits log lines about failed tasks, because a peer might be able to cause them. */
    private static final int FAILURES_PER_MINUTE = 6;

    private final RateLimitedLog failures = new RateLimitedLog(LOG, FAILURES_PER_MINUTE);

    private final BlockingQueue<Runnable> waiting = new ArrayBlockingQueue<>(MAX_WAITING);

    /** Priority tasks that run before those of peers and clients. They come from the miner, one at a time. */
    private final Queue<Runnable> soon = new ConcurrentLinkedQueue<>();

    /** Tasks that the writer submits itself. It must never block on its own queue. Writer thread only. */
    private final ArrayDeque<Runnable> own = new ArrayDeque<>();

    /** The writer watches these itself, because a thread for timers would double the wake-ups. */
    private final NavigableMap<Deadline, Runnable> delayed = new ConcurrentSkipListMap<>();

    private final AtomicLong timersSet = new AtomicLong();
    private final Thread thread;
    private final Runnable unpark;
    private final Consumer<Throwable> onFailure;

    /** The final task; null until the node stops. */
    private volatile @Nullable Runnable lastTask;

    /** When the task in progress began, in nanoseconds; 0 when none is. */
    private volatile long taskBeganNanos;

    private volatile boolean stopped;

    private record Deadline(long nanos, long number) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            return nanos == other.nanos ? Long.compare(number, other.number) : Long.signum(nanos - other.nanos);
        }
    }

    /**
     * Accepts tasks, and runs none before {@link #start}.
     *
     * @param onFailure called once when the storage fails, or the JVM does; no task runs after that
     */
    public WriterThread(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        this.thread = Thread.ofPlatform().name("rensa-writer").daemon().unstarted(this::run);
        this.unpark = () -> LockSupport.unpark(thread);
    }

    public void start() {
        thread.start();
    }

    /**
     * Runs a task after all that came before it.
     *
     * @throws RejectedExecutionException once the thread is stopped
     */
    @Override
    public void execute(Runnable task) {
        if (stopped) {
            throw new RejectedExecutionException("the node is stopping");
        }
        if (thread.equals(Thread.currentThread())) {
            own.add(task);
            return;
        }
        try {
            while (!waiting.offer(task, 1, TimeUnit.SECONDS)) {
                if (stopped) {
                    throw new RejectedExecutionException("the node is stopping");
                }
                unpark.run();
            }
            WakeUps.request(Runnable::run, unpark);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException("interrupted while the writer's queue was full", e);
        }
    }

    /**
     * Runs a task after all that came before it, for callers that must not wait.
     *
     * @return false if half of the queue is full or the thread is stopped: then the task never runs
     */
    public boolean offer(Runnable task) {
        if (stopped) {
            return false;
        }
        if (thread.equals(Thread.currentThread())) {
            return own.add(task);
        }
        boolean isTaken = waiting.size() < MAX_OFFERED && waiting.offer(task);
        unpark.run();
        return isTaken;
    }

    /** Runs a task on the writer and hands its result over. */
    public <T> CompletionStage<T> call(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        execute(completing(result, task));
        return result;
    }

    /**
     * Runs a task next, before all that wait, and hands its result over. A caller must wait for the result before it
     * calls again.
     *
     * @throws RejectedExecutionException once the thread is stopped
     */
    public <T> CompletionStage<T> callSoon(Supplier<T> task) {
        if (stopped) {
            throw new RejectedExecutionException("the node is stopping");
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        soon.add(completing(result, task));
        wake();
        return result;
    }

    private static <T> Runnable completing(CompletableFuture<T> result, Supplier<T> task) {
        return () -> {
            try {
                result.complete(task.get());
            } catch (StorageException e) {
                result.completeExceptionally(e);
                throw e;
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        };
    }

    @Override
    public Cancellable after(long delayMillis, Runnable task) {
        long delayNanos = Math.min(TimeUnit.MILLISECONDS.toNanos(delayMillis), Long.MAX_VALUE / 2);
        Deadline deadline = new Deadline(System.nanoTime() + delayNanos, timersSet.incrementAndGet());
        delayed.put(deadline, task);
        if (!thread.equals(Thread.currentThread())) {
            wake();
        }
        return () -> delayed.remove(deadline);
    }

    /** How long the task in progress has been running, in milliseconds; 0 when none is. From any thread. */
    public long busyMillis() {
        long began = taskBeganNanos;
        return began == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    /** Whether the caller is the writer, and no task of another thread waits. */
    boolean hasSpareTime() {
        return thread.equals(Thread.currentThread()) && waiting.isEmpty();
    }

    /** Whether it takes tasks. From any thread. */
    public boolean isRunning() {
        return !stopped && thread.isAlive();
    }

    /** Whether it was told to end. From any thread. */
    boolean isStopping() {
        return lastTask != null;
    }

    /** Whether no task runs any more. From any thread. */
    public boolean hasEnded() {
        return !thread.isAlive();
    }

    /**
     * Stops after the current task. One last task runs, and queued tasks are dropped as in a crash. A stop therefore
     * takes two tasks, regardless of the queue's length. After a failure the last task does not run.
     *
     * @param bound how long to wait for that
     */
    public void stop(Runnable last, Duration bound) {
        lastTask = last;
        wake();
        join(bound);
        stopped = true;
        if (thread.isAlive()) {
            LOG.warnf("The writer did not stop within %d ms", bound.toMillis());
        }
    }

    private void join(Duration bound) {
        try {
            thread.join(bound);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** If the queue is full, the writer is not idle. */
    private void wake() {
        waiting.offer(() -> {});
        unpark.run();
    }

    /** Due timers join the end of the queue, so that a timeout does not overtake the answer that has arrived. */
    private Runnable awaitTask() throws InterruptedException {
        Runnable task = null;
        while (task == null) {
            Map.Entry<Deadline, Runnable> first = delayed.firstEntry();
            long leftNanos = first == null ? Long.MAX_VALUE : first.getKey().nanos() - System.nanoTime();
            if (first == null || leftNanos > 0) {
                task = waiting.poll();
                if (task == null) {
                    sleep(leftNanos);
                }
            } else if (waiting.offer(first.getValue())) {
                delayed.remove(first.getKey());
            } else {
                // Blocked producers take each free place, so the timer could wait for as long as a flood lasts.
                Optional.ofNullable(delayed.remove(first.getKey())).ifPresent(own::add);
                task = waiting.poll();
            }
        }
        return task;
    }

    /** The writer does not wait inside the queue, because each new task would then wake it at once. */
    private void sleep(long nanos) throws InterruptedException {
        LockSupport.parkNanos(this, nanos);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void run() {
        try {
            while (!stopped) {
                Runnable last = lastTask;
                if (last != null) {
                    runGuarded(last);
                    return;
                }
                Runnable next = soon.poll();
                if (next == null) {
                    next = own.poll();
                }
                runGuarded(next == null ? awaitTask() : next);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            stopped = true;
        }
    }

    private void runGuarded(Runnable task) {
        taskBeganNanos = System.nanoTime() | 1;
        try {
            task.run();
        } catch (StorageException | Error e) {
            fail(e);
        } catch (RuntimeException e) {
            failures.error(() -> "A writer task failed; the node continues", e);
        } finally {
            taskBeganNanos = 0;
        }
    }

    private void fail(Throwable cause) {
        stopped = true;
        own.clear();
        onFailure.accept(cause);
    }
}
