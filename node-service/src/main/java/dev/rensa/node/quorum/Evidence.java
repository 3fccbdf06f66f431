package dev.rensa.node.quorum;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.quorum.Vote;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The first two contradicting votes of each validator that contradicted itself. They are kept until the node's data is
 * deleted, because operators must know which validator to remove. The writer thread adds; any thread reads.
 */
public final class Evidence {
    private static final byte[] KEY = "quorum-evidence".getBytes(StandardCharsets.US_ASCII);

    /** More validators than a network is expected to replace in its lifetime. */
    private static final int MAX_PAIRS = 1_000;

    private final ChainStorage storage;
    private volatile List<Pair> pairs;

    /** Two conflicting votes of one validator. */
    public record Pair(Vote one, Vote other) {

        private static Pair read(ByteReader reader) {
            return new Pair(Vote.read(reader), Vote.read(reader));
        }
    }

    Evidence(ChainStorage storage) {
        this.storage = storage;
        byte[] stored = storage.get(Column.META, KEY);
        this.pairs = stored == null
                ? List.of()
                : ByteReader.decodeAll(stored, reader -> reader.readList(MAX_PAIRS, 2 * Vote.BYTES, Pair::read));
    }

    public List<Pair> all() {
        return pairs;
    }

    /** Stores a pair. Returns false if evidence against this validator already exists. */
    boolean add(Pair pair) {
        boolean isKnown = pairs.stream()
                .anyMatch(known -> known.one().validator().equals(pair.one().validator()));
        if (isKnown || pairs.size() == MAX_PAIRS) {
            return false;
        }
        List<Pair> longer = new ArrayList<>(pairs);
        longer.add(pair);
        ByteWriter writer = new ByteWriter(Integer.BYTES + longer.size() * 2 * Vote.BYTES);
        writer.writeList(longer, (w, each) -> {
            each.one().write(w);
            each.other().write(w);
        });
        storage.commit(new StorageBatch().put(Column.META, KEY, writer.toBytes()));
        pairs = List.copyOf(longer);
        return true;
    }
}
