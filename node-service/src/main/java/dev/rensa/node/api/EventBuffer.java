package dev.rensa.node.api;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A numbered buffer of the newest events. Events of a type are kept from the first subscription until some time after
 * the last subscriber leaves, so a node without subscribers does no work for them. Not thread-safe: the lock of
 * {@link EventStream} guards it.
 */
final class EventBuffer {

    /**
     * An event as it goes over the wire.
     *
     * @param type absent for events that every client gets
     */
    record Entry(long number, @Nullable EventType type, String name, String json) {}

    private final @Nullable Entry[] ring;
    private final long maxCharacters;

    /** For each buffered type, the number since which no event is missing. */
    private final Map<EventType, Long> keptSince = new EnumMap<>(EventType.class);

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

    void keep(Set<EventType> types) {
        types.forEach(type -> keptSince.putIfAbsent(type, next));
    }

    void keepNoMore(EventType type) {
        keptSince.remove(type);
        while (keptSince.isEmpty() && first < next) {
            removeFirst();
        }
    }

    Set<EventType> kept() {
        return Set.copyOf(keptSince.keySet());
    }

    /** Whether all events of these types from a number on are buffered. */
    boolean reachesBackTo(long number, Set<EventType> types) {
        return number >= first
                && number <= next
                && types.stream().allMatch(type -> keptSince.getOrDefault(type, Long.MAX_VALUE) <= number);
    }

    /**
     * Adds an event and drops the oldest ones if necessary.
     *
     * @return whether half of the buffer is new since this method last returned true
     */
    boolean add(@Nullable EventType type, String name, String json) {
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
