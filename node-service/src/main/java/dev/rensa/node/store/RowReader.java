package dev.rensa.node.store;

import dev.rensa.node.chain.storage.StorageReader;
import java.util.Arrays;
import org.rocksdb.RocksIterator;

/**
 * Reads the rows of an iterator through one buffer. Native code needs much longer than Java to create an array, and a
 * state root reads millions of short rows. For one scan.
 */
final class RowReader {
    /** Enough for all keys and for most state entries. Longer values are read a second time. */
    private static final int BUFFER_BYTES = 128;

    private final RocksIterator iterator;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    RowReader(RocksIterator iterator) {
        this.iterator = iterator;
    }

    /** Visits the rows from a key on, until the iterator or the inspector ends. */
    void visitFrom(byte[] from, StorageReader.Inspector inspector) {
        iterator.seek(from);
        while (iterator.isValid() && inspector.visit(key(), value())) {
            iterator.next();
        }
    }

    private byte[] key() {
        int length = iterator.key(buffer);
        return length <= BUFFER_BYTES ? Arrays.copyOf(buffer, length) : iterator.key();
    }

    private byte[] value() {
        int length = iterator.value(buffer);
        return length <= BUFFER_BYTES ? Arrays.copyOf(buffer, length) : iterator.value();
    }
}
