package dev.rensa.node.gossip;

import com.carrotsearch.hppc.LongArrayDeque;

/** Short ids in order of arrival, up to a bound; beyond it the oldest are dropped. */
final class ShortIdQueue extends LongArrayDeque {

    private final int maximum;

    ShortIdQueue(int maximum) {
        this.maximum = maximum;
    }

    void add(long id) {
        if (size() == maximum) {
            removeFirst();
        }
        addLast(id);
    }

    /** The one that is {@code index} places after the oldest. */
    long get(int index) {
        return buffer[(head + index) % buffer.length];
    }

    /** Drops the oldest ones. */
    void drop(int count) {
        for (int i = 0; i < count; i++) {
            removeFirst();
        }
    }
}
