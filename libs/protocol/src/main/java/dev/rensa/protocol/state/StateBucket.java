package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import java.util.List;

/**
 * All entries of one bucket.
 *
 * @param entries in the ascending order of their keys, all of the same bucket
 */
public record StateBucket(List<StateEntry> entries) {

    /**
     * A larger bucket is sent in parts of this many entries (768 KiB of accounts). The last part may be smaller. Any
     * bucket can become large, because senders choose the recipient keys. The size is a power of two, so that the roots
     * of the parts combine to the bucket's root.
     */
    public static final int PART_ENTRIES = 16_384;

    /** Takes a copy of the list. */
    public StateBucket {
        entries = List.copyOf(entries);
    }

    /**
     * Reads a bucket or a part of one: a u31 count and that many entries; bytes may follow.
     *
     * @param bucket the bucket that they must lie in
     * @throws MalformedException if there are more than {@link #PART_ENTRIES}, an entry lies elsewhere, or they do
     *     not ascend
     */
    public static StateBucket read(ByteReader reader, int bucket) {
        StateBucket read = new StateBucket(reader.readList(PART_ENTRIES, StateEntry.MIN_BYTES, StateEntry::read));
        if (!read.isOrdered(bucket)) {
            throw new MalformedException(
                    RejectionReason.NOT_CANONICAL,
                    "the accounts of bucket " + bucket + " are not in ascending order or belong to another bucket");
        }
        return read;
    }

    public void write(ByteWriter writer) {
        writer.writeList(entries, (w, entry) -> entry.write(w));
    }

    /** Bytes that {@link #write} takes. */
    public int size() {
        return Integer.BYTES + entries.stream().mapToInt(StateEntry::size).sum();
    }

    /** The canonical bytes of each entry. */
    public List<byte[]> leaves() {
        return entries.stream().map(StateEntry::toBytes).toList();
    }

    /** RFC 6962 root over the leaves. */
    public Hash root() {
        return MerkleTree.rootOfBytes(leaves());
    }

    /** The position of the entry with this key; -1 if it is not here. */
    public int indexOf(StateKey key) {
        return entries.stream().map(StateEntry::stateKey).toList().indexOf(key);
    }

    /** Whether all entries lie in this bucket, ascend by key, and exist. */
    boolean isOrdered(int bucket) {
        byte[] previous = {};
        for (StateEntry entry : entries) {
            byte[] key = entry.stateKey().toBytes();
            if (Arrays.compareUnsigned(previous, key) >= 0 || entry.stateKey().bucket() != bucket || entry.isEmpty()) {
                return false;
            }
            previous = key;
        }
        return true;
    }
}
