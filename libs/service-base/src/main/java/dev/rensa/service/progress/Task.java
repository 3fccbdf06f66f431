package dev.rensa.service.progress;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one kind of background work. The working thread reports, and any thread reads. No lock is held while
 * the work runs, so the ages stay readable when that thread is blocked.
 */
public final class Task {

    private static final Logger LOG = Logger.getLogger(Task.class);

    private final String name;
    private final Progress progress;
    private final AtomicBoolean isRunning = new AtomicBoolean();

    private long patienceMillis = Progress.PATIENCE.toMillis();

    /** Whether successes must keep coming. A task that only has a backlog expects none. */
    private boolean expectsSuccess;

    private long succeededMillis;
    private long aliveMillis;

    /** The last failure since the last success. */
    private @Nullable Wait failure;

    private long failures;

    /** The waiting items. */
    private final Map<Object, Item> backlog = new LinkedHashMap<>();

    private record Item(long sinceMillis, Wait cause) {}

    Task(String name, Progress progress) {
        this.name = name;
        this.progress = progress;
        this.succeededMillis = progress.nowMillis();
        this.aliveMillis = succeededMillis;
    }

    public String name() {
        return name;
    }

    /** Sets the age at which this task counts as stalled. */
    public synchronized Task withPatience(Duration patience) {
        patienceMillis = patience.toMillis();
        return this;
    }

    /** Allows for a configured pause between the rounds. */
    public Task withInterval(Duration interval) {
        return withPatience(Progress.PATIENCE.plus(interval));
    }

    /** Runs one round, unless one is running. The round succeeds unless it throws or reports a failure. */
    public void run(Runnable round) {
        if (!isRunning.compareAndSet(false, true)) {
            return;
        }
        try {
            alive();
            long before = failureCount();
            round.run();
            if (failureCount() == before) {
                succeeded();
            }
        } catch (RuntimeException e) {
            failed(e);
        } finally {
            isRunning.set(false);
        }
    }

    private synchronized long failureCount() {
        return failures;
    }

    /** The thread moves, which is no success. From the first call on, successes must keep coming. */
    public synchronized void alive() {
        aliveMillis = progress.nowMillis();
        if (!expectsSuccess) {
            expectsSuccess = true;
            succeededMillis = aliveMillis;
        }
    }

    /** The task has done some work, or has found out that there is none. */
    public synchronized void succeeded() {
        alive();
        succeededMillis = aliveMillis;
        failure = null;
    }

    /** An attempt has failed. No age begins again. */
    public synchronized void waitsFor(Dependency dependency, String detail) {
        alive();
        failure = new Wait(dependency, detail);
        failures++;
    }

    /** The same for an exception. The first unexpected exception of a series is logged with its stack. */
    public void failed(Throwable cause) {
        if (cause instanceof Outage outage) {
            waitsFor(outage.dependency(), String.valueOf(cause.getMessage()));
            return;
        }
        if (failure().filter(last -> last.dependency() == Dependency.PROCESS).isEmpty()) {
            LOG.errorf(cause, "The task %s failed, and will try again", name);
        }
        waitsFor(
                Dependency.PROCESS,
                "the log has the cause of a " + cause.getClass().getSimpleName());
    }

    /** Nothing is expected of this task until its next report. */
    public synchronized void rest() {
        expectsSuccess = false;
        failure = null;
    }

    /** Takes the items that wait now. An item's age counts from the first call that names the item. */
    public void setBacklog(Map<?, Wait> items) {
        setBacklog(items, _ -> 0);
    }

    /** Takes items that may have waited before this task learns of them. Only the first age of each item counts. */
    public synchronized <K> void setBacklog(Map<K, Wait> items, ToLongFunction<K> ageMillis) {
        long now = progress.nowMillis();
        boolean hasFinishedAny = backlog.keySet().retainAll(items.keySet());
        if (!expectsSuccess && (hasFinishedAny || items.isEmpty())) {
            succeededMillis = now;
        }
        items.forEach((key, cause) -> backlog.compute(
                key,
                (_, known) -> new Item(known == null ? now - ageMillis.applyAsLong(key) : known.sinceMillis(), cause)));
    }

    /** Has asynchronous work in the backlog until that work ends. */
    public synchronized void watch(CompletionStage<?> work, Wait cause) {
        backlog.put(work, new Item(progress.nowMillis(), cause));
        var _ = work.whenComplete((_, error) -> remove(work, error == null));
    }

    private synchronized void remove(Object key, boolean isSuccess) {
        backlog.remove(key);
        if (isSuccess) {
            succeededMillis = progress.nowMillis();
        }
    }

    /** How long an item of the backlog has waited; 0 for any other. */
    public synchronized long waitingMillis(Object key) {
        Item item = backlog.get(key);
        return item == null ? 0 : progress.nowMillis() - item.sinceMillis();
    }

    /** The age of the oldest waiting item. A round that fails or is overdue has waited since the last success. */
    public synchronized long waitingMillis() {
        long oldest =
                backlog.isEmpty() ? 0 : progress.nowMillis() - oldestItem().sinceMillis();
        return failure != null || isOverdue() ? Math.max(oldest, sinceSuccessMillis()) : oldest;
    }

    public synchronized long sinceSuccessMillis() {
        return progress.nowMillis() - succeededMillis;
    }

    /** The time since the thread's last report of any kind. */
    public synchronized long silentMillis() {
        return expectsSuccess ? progress.nowMillis() - aliveMillis : 0;
    }

    /** Why the last attempt failed; empty after a success. */
    public synchronized Optional<Wait> failure() {
        return Optional.ofNullable(failure);
    }

    /** What this task waits for, if it has waited for too long. */
    public synchronized Optional<Wait> stall() {
        if (waitingMillis() < patienceMillis) {
            return Optional.empty();
        }
        return progress.commonWait()
                .or(this::failure)
                .or(() -> Optional.of(
                        isOverdue() || backlog.isEmpty()
                                ? new Wait(
                                        Dependency.PROCESS,
                                        "its thread has not finished a step, perhaps because of a slow disk or database")
                                : oldestItem().cause()));
    }

    /** Whether a restart can help: the thread has been silent for this long, and no outage explains the silence. */
    public boolean hangs(Duration limit) {
        return Math.min(silentMillis(), progress.sinceCommonWaitMillis()) >= limit.toMillis();
    }

    private Item oldestItem() {
        return Collections.min(backlog.values(), Comparator.comparingLong(Item::sinceMillis));
    }

    private boolean isOverdue() {
        return expectsSuccess && sinceSuccessMillis() >= patienceMillis;
    }
}
