package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the pages of one state in their order, and compares them with its state root. For one use. */
public final class StatePages {

    private final Hash stateRoot;
    private final Map<Integer, Hash> buckets = new HashMap<>();
    private final BucketCollector collector = new BucketCollector(buckets::put);
    private byte[] lastKey = new byte[0];

    /** Takes the root from the header that commits to the state. */
    public StatePages(Hash stateRoot) {
        this.stateRoot = stateRoot;
    }

    /**
     * Decodes the next page.
     *
     * @throws MalformedException if its entries are not canonical, or do not ascend
     */
    public List<StateEntry> read(byte[] page) {
        List<StateEntry> entries = new ArrayList<>();
        for (ByteReader reader = new ByteReader(page); reader.remaining() > 0; ) {
            int start = reader.position();
            StateEntry entry = StateEntry.read(reader);
            byte[] key = entry.stateKey().toBytes();
            require(Arrays.compareUnsigned(lastKey, key) < 0, "the entries of the state do not ascend");
            collector.add(Arrays.copyOfRange(page, start, reader.position()));
            lastKey = key;
            entries.add(entry);
        }
        return entries;
    }

    /** No bytes before the first entry. */
    public byte[] lastKey() {
        return lastKey.clone();
    }

    /**
     * The roots of all buckets, after the last page.
     *
     * @throws MalformedException if they do not lead to the state root
     */
    public BucketRoots finish() {
        collector.finish();
        BucketRoots roots = BucketRoots.EMPTY.with(buckets);
        require(roots.stateRoot().equals(stateRoot), "the state does not match its state root");
        return roots;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MalformedException(RejectionReason.WRONG_STATE_ROOT, otherwise);
        }
    }
}
