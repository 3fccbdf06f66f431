package dev.rensa.service.loop;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Runs the periodic jobs while Quarkus' scheduler does not. That scheduler follows the wall clock. After the clock was
 * set back, it waits until the former time has returned. One thread at a time.
 */
final class SchedulerFallback {

    record Job(Duration interval, Runnable work) {}

    private final InstantSource clock;
    private final List<Job> jobs;
    private long latestMillis;
    private long secondsBehind;

    SchedulerFallback(InstantSource clock, List<Job> jobs) {
        this.clock = clock;
        this.jobs = List.copyOf(jobs);
        this.latestMillis = clock.millis();
    }

    /** Call it every second of a clock that never goes back. */
    void tick() {
        long now = clock.millis();
        latestMillis = Math.max(latestMillis, now);
        secondsBehind = now < latestMillis ? secondsBehind + 1 : 0;
        for (Job job : jobs) {
            if (secondsBehind > 0 && secondsBehind % Math.max(1, job.interval().toSeconds()) == 0) {
                job.work().run();
            }
        }
    }
}
