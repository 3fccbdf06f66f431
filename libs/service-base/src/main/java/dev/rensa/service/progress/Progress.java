package dev.rensa.service.progress;

import dev.rensa.protocol.api.StalledTaskView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The background tasks of one service. Status, probes, log and metrics read their state here. Thread-safe. */
public final class Progress {

    /** The usual age at which a task counts as stalled. A restart of a node or a switchover takes less. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private final LongSupplier clock;
    private final Map<String, Task> tasks = new ConcurrentSkipListMap<>();

    /** By the part of the service that has reported each. */
    private final Map<Object, Wait> commonWaits = new ConcurrentHashMap<>();

    private volatile long commonWaitEndedMillis;

    /** Takes a clock in milliseconds that never goes back. */
    public Progress(LongSupplier clock) {
        this.clock = clock;
        this.commonWaitEndedMillis = clock.getAsLong();
    }

    /** Measures with the system's monotonic clock, counted from the present time, so that 0 is long ago. */
    public static Progress monotonic() {
        long startMillis = System.currentTimeMillis();
        long start = System.nanoTime();
        return new Progress(() -> startMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
    }

    /** The time for ages and pauses. Only differences have a meaning. */
    public long nowMillis() {
        return clock.getAsLong();
    }

    /** The task of this name, which is created at the first call. The name is a label of metrics, so it is a constant. */
    public Task task(String name) {
        return tasks.computeIfAbsent(name, _ -> new Task(name, this));
    }

    Collection<Task> tasks() {
        return tasks.values();
    }

    /** Names something that can block every task, such as the database. A blocked thread cannot name it itself. */
    public void beginCommonWait(Object reporter, Wait wait) {
        commonWaits.put(reporter, wait);
    }

    public void endCommonWait(Object reporter) {
        if (commonWaits.containsKey(reporter)) {
            commonWaitEndedMillis = nowMillis();
            commonWaits.remove(reporter);
        }
    }

    public Optional<Wait> commonWait() {
        return commonWaits.values().stream().findFirst();
    }

    public long sinceCommonWaitMillis() {
        return commonWaits.isEmpty() ? nowMillis() - commonWaitEndedMillis : 0;
    }

    /** The stalled tasks, sorted by name. */
    public List<StalledTaskView> stalled() {
        return tasks().stream()
                .flatMap(task -> task.stall().stream()
                        .map(wait -> new StalledTaskView(
                                task.name(),
                                wait.dependency().code(),
                                wait.detail(),
                                task.waitingMillis(),
                                task.sinceSuccessMillis())))
                .toList();
    }
}
