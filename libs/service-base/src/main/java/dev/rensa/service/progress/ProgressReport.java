package dev.rensa.service.progress;

import dev.rensa.service.loop.WorkLoop;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.jboss.logging.Logger;

/** Shows a service's {@link Progress} in the log, the metrics and the answer of the readiness probe. */
@Singleton
class ProgressReport {

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Logger LOG = Logger.getLogger(Progress.class);

    private final Progress progress = Progress.monotonic();
    private final StallLog log = new StallLog(progress, LOG::warn, LOG::info);
    private final MultiGauge waiting;
    private final MultiGauge success;
    private final MultiGauge stalled;

    /** The report has its own thread, because blocked work can occupy the shared ones. */
    private final WorkLoop loop = new WorkLoop("progress-report", PERIOD, PERIOD, () -> {
        Thread.sleep(PERIOD);
        log.check();
        updateGauges();
    });

    ProgressReport(MeterRegistry registry) {
        waiting = MultiGauge.builder("rensa.task.waiting")
                .baseUnit("seconds")
                .description("Age of a task's oldest waiting item")
                .register(registry);
        success = MultiGauge.builder("rensa.task.success.age")
                .baseUnit("seconds")
                .description("Time since a task's last success")
                .register(registry);
        stalled = MultiGauge.builder("rensa.task.stalled")
                .description("1 while a task has waited for too long")
                .register(registry);
    }

    @Produces
    @Singleton
    Progress progress() {
        return progress;
    }

    /** It only informs, and omits the details, because the probe needs no key. Each service decides in its own checks which tasks its clients need. */
    @Produces
    @Readiness
    HealthCheck tasks() {
        return () -> {
            HealthCheckResponseBuilder answer =
                    HealthCheckResponse.named("tasks").up();
            progress.stalled().forEach(each -> answer.withData(each.task(), StallLog.summary(each)));
            return answer.build();
        };
    }

    void start(@Observes @Priority(Integer.MAX_VALUE) StartupEvent event) {
        updateGauges();
        loop.start();
    }

    /** The registry outlives a restart within one process. */
    void stop(@Observes @Priority(0) ShutdownEvent event) {
        loop.close();
        List.of(waiting, success, stalled).forEach(gauge -> gauge.register(List.of()));
    }

    private void updateGauges() {
        waiting.register(rows(task -> MultiGauge.Row.of(tags(task), task, it -> it.waitingMillis() / 1_000.0)));
        success.register(rows(task -> MultiGauge.Row.of(tags(task), task, it -> it.sinceSuccessMillis() / 1_000.0)));
        stalled.register(rows(task -> {
            String cause = task.stall().map(wait -> wait.dependency().code()).orElse("");
            return MultiGauge.Row.of(tags(task).and("waits_for", cause), cause.isEmpty() ? 0 : 1);
        }));
    }

    private List<MultiGauge.Row<?>> rows(Function<Task, MultiGauge.Row<?>> row) {
        return progress.tasks().stream().map(row).toList();
    }

    private static Tags tags(Task task) {
        return Tags.of("task", task.name());
    }
}
