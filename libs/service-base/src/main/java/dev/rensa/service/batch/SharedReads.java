package dev.rensa.service.batch;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Combines concurrent reads of different keys into one call. A read that finds no call running starts at once. Others
 * gather until that call has ended.
 *
 * <p>This is not a cache. Each caller gets the result of a call that began after it asked. Thread-safe.
 */
public final class SharedReads<K, V> {

    /** A slow call delays the next one by at most this time, so timeouts do not add up. */
    private static final Duration PATIENCE = Duration.ofMillis(25);

    private final int maxKeys;
    private final Duration patience;
    private final Function<List<K>, Map<K, V>> call;

    /** Guarded by this. */
    private @Nullable Batch last;

    /**
     * Starts no thread yet.
     *
     * @param call reads 1 to {@code maxKeys} different keys in a bounded time. All their callers get its failure
     */
    public SharedReads(int maxKeys, Function<List<K>, Map<K, V>> call) {
        this(maxKeys, PATIENCE, call);
    }

    SharedReads(int maxKeys, Duration patience, Function<List<K>, Map<K, V>> call) {
        this.maxKeys = maxKeys;
        this.patience = patience;
        this.call = call;
    }

    /** Empty if the call's result lacks the key. */
    public Optional<V> read(K key) throws InterruptedException {
        try {
            return Optional.ofNullable(join(key).get().get(key));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("a shared read failed", e);
        }
    }

    /** A call has its own thread, so that the interruption of one caller does not fail the others. */
    synchronized Future<Map<K, V>> join(K key) {
        Batch batch = last;
        if (batch == null || batch.hasBegun || (batch.keys.size() == maxKeys && !batch.keys.contains(key))) {
            CountDownLatch before = batch == null ? new CountDownLatch(0) : batch.ended;
            batch = new Batch(before);
            Thread.ofVirtual().name("shared-read").start(batch.result);
            last = batch;
        }
        batch.keys.add(key);
        return batch.result;
    }

    private synchronized List<K> begin(Batch batch) {
        batch.hasBegun = true;
        return List.copyOf(batch.keys);
    }

    private final class Batch {

        private final Set<K> keys = new LinkedHashSet<>();
        private final CountDownLatch ended = new CountDownLatch(1);
        private final FutureTask<Map<K, V>> result;
        private boolean hasBegun;

        Batch(CountDownLatch before) {
            result = new FutureTask<>(() -> runAfter(before));
        }

        private Map<K, V> runAfter(CountDownLatch before) throws InterruptedException {
            try {
                var _ = before.await(patience.toNanos(), TimeUnit.NANOSECONDS);
                return call.apply(begin(this));
            } finally {
                ended.countDown();
            }
        }
    }
}
