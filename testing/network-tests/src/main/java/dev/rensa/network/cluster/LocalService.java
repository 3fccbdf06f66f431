package dev.rensa.network.cluster;

import java.time.Duration;
import java.util.stream.Stream;

/** A node, wallet or explorer that keeps its ports and its data through restarts. */
public interface LocalService {

    /** Starts the process without waiting for it. */
    ServiceProcess start(Packaging packaging);

    /** Waits until the readiness probe answers 200. */
    void awaitReady();

    /** A gauge or counter of its metrics page, summed over all series with this beginning. */
    double metric(String seriesPrefix);

    /** Waits until no background task fails or has a waiting item. Each fault test ends with this question. */
    default void awaitAllWorkDone() {
        long start = System.nanoTime();
        Await.until(
                "no task of the service waits",
                Duration.ofMinutes(3),
                Duration.ofMillis(250),
                () -> metric("rensa_task_stalled") + " stalled tasks, which its log names",
                () -> metric("rensa_task_waiting_seconds") == 0 && hasSucceededSince(start));
    }

    /** A thread that has just begun to hang has no waiting item yet. Each service has some of these tasks. */
    private boolean hasSucceededSince(long startNanos) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double oldest = Stream.of("writer", "lease", "chain", "books", "webhooks", "index")
                .mapToDouble(task -> metric("rensa_task_success_age_seconds{task=\"" + task + "\""))
                .max()
                .orElseThrow();
        return oldest > 0 && oldest < seconds;
    }
}
