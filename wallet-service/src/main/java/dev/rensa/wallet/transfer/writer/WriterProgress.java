package dev.rensa.wallet.transfer.writer;

import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tasks of the {@link TransferWriter}. The writer thread reports, and any thread reads. */
public final class WriterProgress {

    /** The task to which the API reports requests that fail in the storage. */
    public static final String REQUESTS = "requests";

    private static final String TAKEOVERS = "takeovers";

    /** A failed write that nobody repeats within this time no longer waits. */
    private static final long GIVEN_UP_MILLIS = 15_000;

    private static final Wait LOCKED_HOLDER = new Wait(
            Dependency.DATABASE,
            "no replica serves some accounts, because a blocked or foreign session locks the lease of their replica");

    private final Progress progress;
    private final Task writing;

    /** Only replicas that share a database need one. */
    private final Optional<Task> lease;

    private long failedMillis;

    WriterProgress(Progress progress, boolean isShared, Duration betweenRenewals) {
        this.progress = progress;

        this.writing = progress.task("writer");
        this.lease = isShared ? Optional.of(progress.task("lease").withInterval(betweenRenewals)) : Optional.empty();
    }

    public Task writing() {
        return writing;
    }

    /** Why the writer has stored nothing for too long, if it has not. A restore is no fault. */
    public Optional<Wait> stall() {
        return lease.flatMap(Task::stall).or(writing::stall).filter(wait -> wait.dependency() != Dependency.RESTORE);
    }

    /** The same without writes that fail because of their content, with which one client could make a replica unready. */
    public Optional<Wait> blockage() {
        return stall().filter(_ ->
                lease.flatMap(Task::stall).isPresent() || writing.silentMillis() >= Progress.PATIENCE.toMillis());
    }

    /** Whether the database holds up some payments: in the writer, before the writer, or at an expired replica. */
    public boolean cannotWrite() {
        return stall().or(() -> progress.task(REQUESTS).stall().filter(wait -> wait.dependency() != Dependency.REQUEST))
                .or(progress.task(TAKEOVERS)::stall)
                .filter(wait -> wait.dependency() != Dependency.RESTORE)
                .isPresent();
    }

    long nowMillis() {
        return progress.nowMillis();
    }

    /** The thread is free. After a failure that is no success, because most commands write nothing. */
    void turned() {
        if (writing.failure().isEmpty() || nowMillis() - failedMillis >= GIVEN_UP_MILLIS) {
            writing.succeeded();
        } else {
            writing.alive();
        }
    }

    /** Each commit also renews the lease. */
    void committed(List<Transition> steps) {
        renewed();
        if (!steps.isEmpty()) {
            writing.succeeded();
        }
    }

    void renewed() {
        lease.ifPresent(Task::succeeded);
    }

    void failed(Throwable cause) {
        // The next renewal reads them again, with their ages.
        setExpiredHolders(Map.of());
        failedMillis = nowMillis();
        writing.failed(cause);
        Wait wait = writing.failure().orElseThrow();
        lease.ifPresent(task -> task.waitsFor(wait.dependency(), wait.detail()));
    }

    /** Takes the expired replicas that still hold accounts, each with the time since its lease ended. */
    void setExpiredHolders(Map<ReplicaId, Long> overdueMillis) {
        Map<ReplicaId, Wait> causes = new HashMap<>();
        overdueMillis.keySet().forEach(holder -> causes.put(holder, LOCKED_HOLDER));
        progress.task(TAKEOVERS).setBacklog(causes, holder -> overdueMillis.getOrDefault(holder, 0L));
    }

    /** A restore can take many minutes, and a restart would only abort it. */
    void whileRestoring(Runnable restore) {
        progress.beginCommonWait(this, new Wait(Dependency.RESTORE, "a backup is being restored"));
        try {
            restore.run();
        } finally {
            lease.ifPresent(Task::rest);
            progress.endCommonWait(this);
        }
    }
}
