package dev.rensa.node.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads many keys on several threads. RocksDB reads one block of a file after the other, and in a large ledger nearly
 * every key needs another block. The threads often wait for the disk, so their number does not depend on the cores.
 */
final class ParallelReads {

    /** Fewer keys are not worth waking threads. */
    private static final int MIN_KEYS = 256;

    /** Each thread gets a range of keys, so that neighbours still share one read. */
    private static final int RANGES = 4;

    /** Only the writer and an audit read many keys, and they wait for them. That limits the threads. */
    private final Executor threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("rensa-reader-", 0).daemon().factory());

    /**
     * The values in the order of the keys. They are from one moment only if nothing is committed meanwhile.
     *
     * @param reading reads some keys, on any thread
     */
    List<byte @Nullable []> getAll(List<byte[]> keys, Function<List<byte[]>, List<byte @Nullable []>> reading) {
        if (keys.size() < MIN_KEYS) {
            return reading.apply(keys);
        }
        List<byte @Nullable []> values = new ArrayList<>(Collections.nCopies(keys.size(), null));
        CompletableFuture<?>[] ranges = IntStream.range(0, keys.size())
                .boxed()
                .collect(Collectors.groupingBy(place -> rangeOf(keys.get(place))))
                .values()
                .stream()
                .map(places -> CompletableFuture.runAsync(() -> read(keys, places, reading, values), threads))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(ranges).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return values;
    }

    private static void read(
            List<byte[]> keys,
            List<Integer> places,
            Function<List<byte[]>, List<byte @Nullable []>> reading,
            List<byte @Nullable []> values) {
        List<byte @Nullable []> found =
                reading.apply(places.stream().map(keys::get).toList());
        for (int i = 0; i < places.size(); i++) {
            values.set(places.get(i), found.get(i));
        }
    }

    private static int rangeOf(byte[] key) {
        return key.length == 0 ? 0 : (Byte.toUnsignedInt(key[0]) * RANGES) >> Byte.SIZE;
    }
}
