package dev.rensa.node.chain.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes that are stored atomically, in the order in which they were added. Not thread-safe. */
public final class StorageBatch {
    private final List<Change> changes = new ArrayList<>();

    /** One change. Its arrays are not to be modified. */
    public static final class Change {
        private final Column column;
        private final byte[] key;
        private final byte @Nullable [] value;
        private final byte @Nullable [] until;

        /** The first bytes of the key. They nearly always decide its order, so sorting need not fetch the array. */
        private final long keyStart;

        private Change(Column column, byte[] key, byte @Nullable [] value, byte @Nullable [] until) {
            this.column = column;
            this.key = key;
            this.value = value;
            this.until = until;
            long start = 0;
            for (int i = 0; i < Long.BYTES; i++) {
                start = (start << Byte.SIZE) | (i < key.length ? Byte.toUnsignedInt(key[i]) : 0);
            }
            this.keyStart = start;
        }

        private int compareKeys(Change other) {
            if (column != other.column) {
                return column.compareTo(other.column);
            }
            return keyStart == other.keyStart
                    ? Arrays.compareUnsigned(key, other.key)
                    : Long.compareUnsigned(keyStart, other.keyStart);
        }

        public Column column() {
            return column;
        }

        public byte[] key() {
            return key;
        }

        /** The new value; null deletes the key, or the range that begins there. */
        public byte @Nullable [] value() {
            return value;
        }

        /** The exclusive end of the deleted range; null for a single key. */
        public byte @Nullable [] until() {
            return until;
        }
    }

    public StorageBatch put(Column column, byte[] key, byte[] value) {
        changes.add(new Change(column, key, value, null));
        return this;
    }

    /** Deleting a key that is not there is harmless. */
    public StorageBatch delete(Column column, byte[] key) {
        changes.add(new Change(column, key, null, null));
        return this;
    }

    /**
     * Deletes a range, including keys that earlier changes of this batch add. It counts as one change.
     *
     * @param until the first key after the range
     */
    public StorageBatch deleteRange(Column column, byte[] from, byte[] until) {
        changes.add(new Change(column, from, null, until));
        return this;
    }

    /** Adds a change of another batch. */
    public StorageBatch add(Change change) {
        changes.add(change);
        return this;
    }

    /**
     * Adds changes of distinct single keys in the order of these keys. A store inserts neighbouring keys faster.
     *
     * @param other its changes are reordered
     */
    public void addSorted(StorageBatch other) {
        other.changes.sort(Change::compareKeys);
        changes.addAll(other.changes);
    }

    /** The changes in order; not to be modified. */
    public List<Change> changes() {
        return changes;
    }

    /** The size of all new values. */
    public long valueBytes() {
        return changes.stream()
                .mapToLong(change -> change.value == null ? 0 : change.value.length)
                .sum();
    }
}
