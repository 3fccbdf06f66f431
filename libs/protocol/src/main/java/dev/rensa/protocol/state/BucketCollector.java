package dev.rensa.protocol.state;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.merkle.MerkleTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Reports the root of a bucket when the next one begins. The keys must ascend. */
public final class BucketCollector {
    private final BiConsumer<Integer, Hash> complete;
    private final List<Hash> partRoots = new ArrayList<>();
    private final List<byte[]> leaves = new ArrayList<>();
    private int current = -1;

    /** Takes the receiver of each bucket with its root. */
    public BucketCollector(BiConsumer<Integer, Hash> complete) {
        this.complete = complete;
    }

    /** Takes the canonical bytes of the next entry. The first two are its bucket. */
    public void add(byte[] entry) {
        int bucket = ((entry[0] & 0xff) << 8) | (entry[1] & 0xff);
        if (bucket != current) {
            finish();
            current = bucket;
        }
        if (leaves.size() == StateBucket.PART_ENTRIES) {
            fold();
        }
        leaves.add(entry);
    }

    private void fold() {
        partRoots.add(MerkleTree.rootOfBytes(leaves));
        leaves.clear();
    }

    /** Reports the last bucket. */
    public void finish() {
        if (!leaves.isEmpty()) {
            fold();
            complete.accept(current, MerkleTree.rootOfParts(partRoots));
            partRoots.clear();
        }
    }
}
