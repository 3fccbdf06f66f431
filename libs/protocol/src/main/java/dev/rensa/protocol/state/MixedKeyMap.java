package dev.rensa.protocol.state;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A hash map for keys of several classes whose hash codes strangers choose. {@link HashMap} orders colliding keys only
 * within one class, and searches mixed ones one by one. Each class therefore has its own map, and must be
 * {@link Comparable} to itself. For one thread.
 */
public final class MixedKeyMap<K, V> {
    private final Class<? extends K> usualClass;
    private final Map<K, V> usual = new HashMap<>();
    private final Map<Class<?>, Map<K, V>> others = new LinkedHashMap<>();

    /** Takes the class of most keys. Their map is found without a lookup. */
    public MixedKeyMap(Class<? extends K> usualClass) {
        this.usualClass = usualClass;
    }

    public @Nullable V get(K key) {
        return mapOf(key).get(key);
    }

    /** Returns the value that the key has already, or null. */
    public @Nullable V putIfAbsent(K key, V value) {
        return mapOf(key).putIfAbsent(key, value);
    }

    /** All values, class by class. */
    public Stream<V> values() {
        return Stream.concat(usual.values().stream(), others.values().stream().flatMap(map -> map.values().stream()));
    }

    private Map<K, V> mapOf(K key) {
        return key.getClass() == usualClass ? usual : others.computeIfAbsent(key.getClass(), _ -> new HashMap<>());
    }
}
