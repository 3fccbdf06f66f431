package dev.rensa.node.peer;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Resolves host names on dedicated threads. The system resolver can block for a minute if the name servers do not
 * respond, so event loops and request threads must not wait for it. Callers set their own timeouts.
 *
 * <p>Results are not cached, but concurrent lookups of one name share a result. An unresponsive name server therefore
 * blocks only one thread per name. Idle threads end. Thread-safe.
 */
public final class HostLookups implements HostResolver {

    /** Look-ups at a time. */
    static final int MAX_THREADS = 32;

    /** Look-ups that may wait for a thread. */
    static final int MAX_WAITING = 1_024;

    private static final long IDLE_SECONDS = 10;

    private final Map<String, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor threads;

    public HostLookups() {
        threads = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING),
                Thread.ofPlatform().name("rensa-names-", 0).daemon().factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** As the machine resolves the name, its hosts file and search domains included. */
    @Override
    public CompletionStage<List<InetAddress>> addresses(String name) {
        return ask("addresses " + name, () -> List.of(InetAddress.getAllByName(name)));
    }

    /**
     * Runs a look-up that blocks.
     *
     * @param question identifies the lookup; concurrent callers with an equal value share the result
     */
    @SuppressWarnings("unchecked") // One question has answers of one type.
    public <T> CompletionStage<T> ask(String question, Callable<T> lookup) {
        CompletableFuture<T> fresh = new CompletableFuture<>();
        CompletableFuture<T> present = (CompletableFuture<T>) underWay.putIfAbsent(question, fresh);
        if (present != null) {
            return present.copy();
        }
        try {
            threads.execute(() -> answer(question, fresh, lookup));
        } catch (RejectedExecutionException e) {
            underWay.remove(question, fresh);
            fresh.completeExceptionally(new IllegalStateException("too many names are being looked up", e));
        }
        return fresh.copy();
    }

    private <T> void answer(String question, CompletableFuture<T> asked, Callable<T> lookup) {
        T answer;
        try {
            answer = lookup.call();
        } catch (Exception | Error e) {
            underWay.remove(question, asked);
            asked.completeExceptionally(e);
            return;
        }
        underWay.remove(question, asked);
        asked.complete(answer);
    }
}
