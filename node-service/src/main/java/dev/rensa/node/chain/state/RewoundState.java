package dev.rensa.node.chain.state;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageSnapshot;
import java.util.Arrays;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** A storage snapshot in which some state entries are reset to earlier values. Readable from any thread. */
final class RewoundState implements StorageSnapshot {
    private final StorageSnapshot snapshot;
    private final byte[][] keys;
    private final byte[][] values;

    /** Takes the rows that differ, sorted by their keys as unsigned bytes. A value without bytes means "absent". */
    RewoundState(StorageSnapshot snapshot, NavigableMap<byte[], byte[]> prior) {
        this.snapshot = snapshot;
        this.keys = prior.keySet().toArray(byte[][]::new);
        this.values = prior.values().toArray(byte[][]::new);
    }

    @Override
    public byte @Nullable [] get(Column column, byte[] key) {
        int row = column == Column.ACCOUNTS ? search(key) : -1;
        if (row < 0) {
            return snapshot.get(column, key);
        }
        return values[row].length == 0 ? null : values[row];
    }

    @Override
    public void scanWhile(Column column, byte[] from, byte @Nullable [] until, Inspector inspector) {
        if (column != Column.ACCOUNTS) {
            snapshot.scanWhile(column, from, until, inspector);
            return;
        }
        Merge merge = new Merge(firstFrom(from), until == null ? keys.length : firstFrom(until), inspector);
        snapshot.scanWhile(column, from, until, merge);
        merge.showRows(null);
    }

    /** Visits the snapshot's entries and those of the rows, each key once. */
    private final class Merge implements Inspector {
        private final int end;
        private final Inspector inspector;
        private int next;
        private boolean continues = true;

        Merge(int first, int end, Inspector inspector) {
            this.next = first;
            this.end = end;
            this.inspector = inspector;
        }

        @Override
        public boolean visit(byte[] key, byte[] value) {
            showRows(key);
            if (continues && next < end && Arrays.equals(keys[next], key)) {
                showNext();
            } else if (continues) {
                continues = inspector.visit(key, value);
            }
            return continues;
        }

        /** Visits the rows below a key, or all rows without a key. */
        void showRows(byte @Nullable [] below) {
            while (continues && next < end && (below == null || Arrays.compareUnsigned(keys[next], below) < 0)) {
                showNext();
            }
        }

        private void showNext() {
            int row = next++;
            if (values[row].length > 0) {
                continues = inspector.visit(keys[row], values[row]);
            }
        }
    }

    /** The first row whose key is not below this one. */
    private int firstFrom(byte[] key) {
        int row = search(key);
        return row < 0 ? -row - 1 : row;
    }

    private int search(byte[] key) {
        return Arrays.binarySearch(keys, key, Arrays::compareUnsigned);
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
