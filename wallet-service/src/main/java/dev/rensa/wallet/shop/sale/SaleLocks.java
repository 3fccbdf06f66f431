package dev.rensa.wallet.shop.sale;

import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lets one request of this process change a sale at a time. The database would refuse the second one too, but only in
 * the writer's commit, which makes the writer reload its state. Thread-safe.
 */
final class SaleLocks {

    /** Few enough to keep, and enough that two different sales rarely wait for each other. */
    private static final int COUNT = 4_096;

    private final List<ReentrantLock> locks =
            Stream.generate(ReentrantLock::new).limit(COUNT).toList();

    <T> T holding(String saleId, Supplier<T> work) {
        ReentrantLock lock = locks.get(Math.floorMod(saleId.hashCode(), COUNT));
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
