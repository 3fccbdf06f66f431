package dev.rensa.node.chain.state;

import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.merkle.MerkleProof;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.state.StateBucket;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateProof;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the parts of a large bucket begin, and their roots.
 *
 * @param firstKeys the first key of each part
 * @param roots in the same order
 * @param entries in all parts together
 */
record BucketParts(List<byte[]> firstKeys, List<Hash> roots, int entries) {

    /** Reads a whole bucket, one part of it in memory at a time. */
    static BucketParts of(StorageReader reader, int bucket) {
        List<byte[]> firstKeys = new ArrayList<>();
        List<Hash> roots = new ArrayList<>();
        List<byte[]> leaves = new ArrayList<>(StateBucket.PART_ENTRIES);
        StoredEntries.scanLeaves(reader, bucket, (key, leaf) -> {
            if (leaves.isEmpty()) {
                firstKeys.add(key);
            }
            leaves.add(leaf);
            if (leaves.size() == StateBucket.PART_ENTRIES) {
                roots.add(MerkleTree.rootOfBytes(leaves));
                leaves.clear();
            }
        });
        int entries = roots.size() * StateBucket.PART_ENTRIES + leaves.size();
        if (!leaves.isEmpty()) {
            roots.add(MerkleTree.rootOfBytes(leaves));
        }
        return new BucketParts(firstKeys, roots, entries);
    }

    /** The proof that an entry exists, if it does; only its part is read. */
    Optional<StateProof> prove(StorageReader reader, StateKey key, List<Hash> statePath) {
        byte[] wanted = key.toBytes();
        int part = count() - 1;
        while (part > 0 && Arrays.compareUnsigned(from(part), wanted) > 0) {
            part--;
        }
        StateBucket bucket = StoredEntries.range(reader, from(part), until(part, key.bucket()));
        int index = bucket.indexOf(key);
        if (index < 0) {
            return Optional.empty();
        }
        MerkleProof path = MerkleTree.proveInPart(
                bucket.leaves(), part * StateBucket.PART_ENTRIES + index, entries, roots, StateBucket.PART_ENTRIES);
        return Optional.of(new StateProof.Present(bucket.entries().get(index), path, statePath));
    }

    int count() {
        return roots.size();
    }

    byte[] from(int part) {
        return firstKeys.get(part);
    }

    /** The first key after a part. */
    byte @Nullable [] until(int part, int bucket) {
        return part + 1 < count() ? firstKeys.get(part + 1) : StoredEntries.endOf(bucket + 1);
    }
}
