package dev.rensa.service.http.event;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A numbered buffer of the newest events. Events of a type are kept from the first subscription until some time after
 * the last subscriber leaves, so a service without subscribers does no work for them. Not thread-safe: the lock of
 * {@link ReplayStream} guards it.
 */
final class EventBuffer<T> {

    /**
     * An event as it goes over the wire.
     *
     * @param type absent for events that every client gets
     */
    record Entry(long number, @Nullable Object type, String name, String json) {}

    private final @Nullable Entry[] ring;
    private final long maxCharacters;

    /** For each buffered type, the number since which no event is missing. */
    private final Map<T, Long> keptSince = new HashMap<>();

    private long characters;
    private int newEvents;
    private long newCharacters;
    private long first = 1;
    private long next = 1;

    EventBuffer(int maxEvents, long maxCharacters) {
        this.ring = new @Nullable Entry[maxEvents];
        this.maxCharacters = maxCharacters;
    }

    /** The number of the next event. */
    long next() {
        return next;
    }

    /** The lowest buffered number, or {@link #next} if the buffer is empty. */
    long first() {
        return first;
    }

    void keep(Set<T> types) {
        types.forEach(type -> keptSince.putIfAbsent(type, next));
    }

    void keepNoMore(T type) {
        keptSince.remove(type);
        while (keptSince.isEmpty() && first < next) {
            removeFirst();
        }
    }

    Set<T> kept() {
        return Set.copyOf(keptSince.keySet());
    }

    /** Whether all events of these types from a number on are buffered. */
    boolean reachesBackTo(long number, Set<T> types) {
        return number >= first
                && number <= next
                && types.stream().allMatch(type -> keptSince.getOrDefault(type, Long.MAX_VALUE) <= number);
    }

    /**
     * Adds an event and drops the oldest ones if necessary.
     *
     * @return whether half of the buffer is new since this method last returned true
     */
    boolean add(@Nullable T type, String name, String json) {
        if (next - first == ring.length) {
            removeFirst();
        }
        ring[slot(next)] = new Entry(next, type, name, json);
        next++;
        characters += json.length();
        while (characters > maxCharacters && next - first > 1) {
            removeFirst();
        }
        newEvents++;
        newCharacters += json.length();
        boolean half = newEvents * 2L >= ring.length || newCharacters * 2 >= maxCharacters;
        if (half) {
            newEvents = 0;
            newCharacters = 0;
        }
        return half;
    }

    /** An event from {@link #first} to below {@link #next}. */
    Entry get(long number) {
        Entry entry = ring[slot(number)];
        if (entry == null || entry.number() != number) {
            throw new IllegalArgumentException("event " + number + " is not in the buffer");
        }
        return entry;
    }

    private void removeFirst() {
        characters -= get(first).json().length();
        ring[slot(first)] = null;
        first++;
    }

    private int slot(long number) {
        return (int) (number % ring.length);
    }
}
