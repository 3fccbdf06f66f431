package dev.rensa.service.loop;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.common.runtime.ScheduledInvoker;
import io.quarkus.scheduler.common.runtime.ScheduledMethod;
import io.quarkus.scheduler.common.runtime.SchedulerContext;
import io.quarkus.scheduler.common.runtime.util.SchedulerUtils;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Gives every {@code @Scheduled} method of a service to the {@link SchedulerFallback}, so that none can be forgotten. */
@Singleton
class ScheduledMethods {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Logger LOG = Logger.getLogger(ScheduledMethods.class);

    private @Nullable WorkLoop loop;

    void start(
            @Observes @Priority(Integer.MAX_VALUE) StartupEvent event,
            SchedulerContext context,
            ExecutorService workers) {
        List<SchedulerFallback.Job> jobs = new ArrayList<>();
        for (ScheduledMethod method : context.getScheduledMethods()) {
            Runnable start = starter(method, context.createInvoker(method.getInvokerClassName()), workers);
            SchedulerUtils.parseEveryAsMillis(method.getSchedules().getFirst())
                    .ifPresent(millis -> jobs.add(new SchedulerFallback.Job(Duration.ofMillis(millis), start)));
        }
        SchedulerFallback fallback = new SchedulerFallback(InstantSource.system(), jobs);
        loop = new WorkLoop("scheduler-fallback", TICK, TICK, () -> {
            Thread.sleep(TICK);
            fallback.tick();
        });
        loop.start();
    }

    void stop(@Observes @Priority(0) ShutdownEvent event) {
        if (loop != null) {
            loop.close();
        }
    }

    /** A long job delays no other, and is skipped while it runs. */
    private static Runnable starter(ScheduledMethod method, ScheduledInvoker invoker, Executor workers) {
        AtomicBoolean isRunning = new AtomicBoolean();
        Runnable job = () -> {
            try {
                invoker.invoke(null).toCompletableFuture().join();
            } catch (Exception e) {
                LOG.errorf(e, "The job %s failed", method.getMethodName());
            } finally {
                isRunning.set(false);
            }
        };
        return () -> {
            if (isRunning.compareAndSet(false, true)) {
                workers.execute(job);
            }
        };
    }
}
