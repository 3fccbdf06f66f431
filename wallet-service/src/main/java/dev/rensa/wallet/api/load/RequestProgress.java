package dev.rensa.wallet.api.load;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.service.progress.Wait;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.transfer.writer.WriterProgress;
import dev.rensa.wallet.transfer.writer.WriterTimeoutException;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reports requests that keep failing in the storage. Such requests leave no accepted work, so no other task sees them.
 * Failures count per route, because a locked table may stop all sales while coins are paid. They also count per client
 * of a route, because a locked row may stop one wallet or till. Thread-safe.
 */
@Singleton
public final class RequestProgress {

    /** A report outlasts the last failure by at least this time, which is longer than a request waits for the writer. */
    private static final long MIN_REPORT_MILLIS = 45_000;

    /** Failures that are further apart are unrelated. No report outlasts the last failure by more. */
    private static final long MAX_GAP_MILLIS = 600_000;

    /** Further clients count only for their route. */
    private static final int MAX_CLIENTS = 1_000;

    private final Progress progress;
    private final Task task;
    private final Map<String, Failures> series = new ConcurrentHashMap<>();

    /**
     * The failed requests of a route or client since its last success.
     *
     * @param firstMillis when the first request began
     * @param lastMillis when the last request failed
     * @param reportUntilMillis the report ends then, because clients have stopped trying. A single failure is never reported
     */
    private record Failures(long firstMillis, long lastMillis, long reportUntilMillis, Wait cause) {

        /** Where requests are rare, the report lasts until two more requests are overdue. */
        Failures followedBy(Failures next) {
            long lastingMillis = Math.max(MIN_REPORT_MILLIS, 2 * (next.lastMillis - lastMillis));
            return new Failures(
                    firstMillis,
                    next.lastMillis,
                    Math.max(reportUntilMillis, next.lastMillis + lastingMillis),
                    next.cause);
        }
    }

    public RequestProgress(Progress progress) {
        this.progress = progress;
        this.task = progress.task(WriterProgress.REQUESTS);
    }

    /** Runs a request. A refusal and a replayed response store nothing, so they count neither way. */
    <T> T watch(String route, Supplier<String> client, Callable<T> request) throws Exception {
        return watch(route, client, request, RequestProgress::isReplayed);
    }

    /** The same for a part of a request, whose result is no response. */
    public <T> T watch(String route, Supplier<String> client, Callable<T> request, Predicate<T> isReplayed)
            throws Exception {
        long beganMillis = progress.nowMillis();
        try {
            T response = request.call();
            if (!series.isEmpty() && !isReplayed.test(response)) {
                series.remove(route);
                series.remove(route + " " + client.get());
            }
            return response;
        } catch (DatabaseException | WriterTimeoutException e) {
            long now = progress.nowMillis();
            Wait cause = new Wait(Dependency.DATABASE, route + " fails: " + e.getMessage());
            Failures failure = new Failures(beganMillis, now, now, cause);
            series.merge(route, failure, Failures::followedBy);
            String ofClient = route + " " + client.get();
            if (series.size() < MAX_CLIENTS || series.containsKey(ofClient)) {
                series.merge(ofClient, failure, Failures::followedBy);
            }
            throw e;
        }
    }

    private static boolean isReplayed(Object response) {
        return response instanceof Response it && "true".equals(it.getHeaderString("Idempotency-Replayed"));
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void report() {
        long now = progress.nowMillis();
        // An outage of the whole database has its own report, which ends without a further request.
        long sinceOutageMillis = progress.sinceCommonWaitMillis();
        series.values()
                .removeIf(each ->
                        now - each.firstMillis() > sinceOutageMillis || now - each.lastMillis() > MAX_GAP_MILLIS);
        Map<String, Failures> failing = new HashMap<>(series);
        failing.values()
                .removeIf(each -> each.lastMillis() - each.firstMillis() < Progress.PATIENCE.toMillis()
                        || now >= each.reportUntilMillis());
        Map<String, Wait> causes = new HashMap<>();
        failing.forEach((key, failures) -> {
            if (now - failures.lastMillis() < MIN_REPORT_MILLIS) {
                causes.put(key, failures.cause());
            }
        });
        if (causes.isEmpty()) {
            failing.forEach((key, failures) -> causes.put(
                    key,
                    new Wait(
                            Dependency.REQUEST,
                            "no request has come since this one: "
                                    + failures.cause().detail())));
        }
        task.setBacklog(
                causes, key -> now - Objects.requireNonNull(failing.get(key)).firstMillis());
    }

    /** Runs after the caller's role is checked. Other methods than POST are left out: a slow search stops no payment. */
    @Watched
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION - 1)
    static class AroundCalls {

        private final RequestProgress progress;
        private final Caller caller;
        private final CurrentVertxRequest request;

        @Inject
        AroundCalls(RequestProgress progress, Caller caller, CurrentVertxRequest request) {
            this.progress = progress;
            this.caller = caller;
            this.request = request;
        }

        @AroundInvoke
        Object watch(InvocationContext call) throws Exception {
            Method route = call.getMethod();
            return route.isAnnotationPresent(POST.class)
                    ? progress.watch(route.getName(), this::client, call::proceed)
                    : call.proceed();
        }

        /** The path names the paying wallet, and the caller names the till. */
        private String client() {
            return request.getCurrent().request().uri() + " " + caller.actor();
        }
    }
}
