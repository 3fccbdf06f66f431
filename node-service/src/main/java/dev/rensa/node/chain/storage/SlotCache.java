package dev.rensa.node.chain.storage;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-size cache in which each key maps to one slot and the newest entry wins. Reads take no lock. Keys are hashes,
 * so they are evenly distributed.
 *
 * <p>Any thread reads. Only the writer thread fills it: a reader that stored what it read a moment ago could bring back
 * a value that the writer has replaced meanwhile.
 */
public final class SlotCache<K, V> {
    private record Slot<K, V>(K key, V value) {}

    private final AtomicReferenceArray<@Nullable Slot<K, V>> slots;

    /** Takes the number of slots as a power of two. */
    public SlotCache(int bits) {
        this.slots = new AtomicReferenceArray<>(1 << bits);
    }

    public @Nullable V get(K key) {
        Slot<K, V> slot = slots.getAcquire(index(key));
        return slot != null && slot.key.equals(key) ? slot.value : null;
    }

    public void put(K key, V value) {
        slots.setRelease(index(key), new Slot<>(key, value));
    }

    public void clear() {
        for (int slot = 0; slot < slots.length(); slot++) {
            slots.setRelease(slot, null);
        }
    }

    private int index(K key) {
        int hash = key.hashCode();
        return (hash ^ (hash >>> 16)) & (slots.length() - 1);
    }
}
