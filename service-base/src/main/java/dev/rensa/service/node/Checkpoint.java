package dev.rensa.service.node;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.merkle.MerkleTree;
import dev.rensa.protocol.state.BucketRoots;
import dev.rensa.protocol.state.StateEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The state after a block, as one node offers it. A service that cannot get older blocks begins there. A node keeps such
 * a state for at least one checkpoint interval.
 *
 * @param committing the header that commits to the state, one interval later
 */
public record Checkpoint(RemoteNode node, long height, BlockHeader committing) {

    /** Pages have about 1 MiB. A node that sends more of them is lying. */
    private static final int MAX_PAGES = 16_384;

    /** Limits the memory. A sender who wants to exceed it must fund that many accounts with one prefix. */
    private static final int MAX_BUCKET_ENTRIES = 1 << 20;

    /** The height of the newest state that a chain commits to; 0 or less if there is none after the genesis. */
    public static long newestHeight(long interval, long tipHeight) {
        return tipHeight - tipHeight % interval - interval;
    }

    /** Takes the entries of a state, page by page. */
    public interface Pages<E extends Exception> {
        void accept(List<StateEntry> page) throws E;
    }

    /**
     * Downloads all entries. They are proven only when this method returns.
     *
     * @throws NodeUnavailableException if the node lacks the state, or sends another one
     */
    public <E extends Exception> void read(Pages<E> pages) throws E {
        Map<Integer, Hash> roots = new HashMap<>();
        List<byte[]> leaves = new ArrayList<>();
        byte[] lastKey = {};
        int bucket = 0;
        List<StateEntry> page = page(lastKey);
        for (int count = 1; !page.isEmpty(); count++) {
            for (StateEntry entry : page) {
                byte[] key = entry.stateKey().toBytes();
                require(Arrays.compareUnsigned(lastKey, key) < 0, "is not in order");
                if (entry.stateKey().bucket() != bucket) {
                    roots.put(bucket, MerkleTree.rootOfBytes(leaves));
                    leaves.clear();
                    bucket = entry.stateKey().bucket();
                }
                leaves.add(entry.toBytes());
                lastKey = key;
            }
            require(count <= MAX_PAGES && leaves.size() <= MAX_BUCKET_ENTRIES, "is too large");
            pages.accept(page);
            page = page(lastKey);
        }
        roots.put(bucket, MerkleTree.rootOfBytes(leaves));
        require(BucketRoots.EMPTY.with(roots).stateRoot().equals(committing.stateRoot()), "does not match its root");
    }

    private List<StateEntry> page(byte[] after) {
        ByteReader reader = new ByteReader(node.statePage(height, after).orElseThrow(() -> failure("is not kept")));
        List<StateEntry> entries = new ArrayList<>();
        try {
            while (reader.remaining() > 0) {
                entries.add(StateEntry.read(reader));
            }
        } catch (MalformedException e) {
            throw new NodeUnavailableException("a node sent a malformed state of block " + height, e);
        }
        return entries;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw failure(otherwise);
        }
    }

    private NodeUnavailableException failure(String why) {
        return new NodeUnavailableException("the node's state after block " + height + " " + why);
    }
}
