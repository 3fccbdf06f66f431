package dev.rensa.service.limit;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that evicts one entry whenever a new entry exceeds its maximum size. Not thread-safe. */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

    private static final long serialVersionUID = 1L;

    private final int maxSize;

    private BoundedMap(int maxSize, boolean accessOrder) {
        super(16, 0.75f, accessOrder);
        this.maxSize = maxSize;
    }

    /** Evicts the entry that was added first. */
    public static <K, V> BoundedMap<K, V> fifo(int maxSize) {
        return new BoundedMap<>(maxSize, false);
    }

    /** Evicts the least recently used entry. A read changes the order, and so needs the same lock as a write. */
    public static <K, V> BoundedMap<K, V> lru(int maxSize) {
        return new BoundedMap<>(maxSize, true);
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > maxSize;
    }
}
