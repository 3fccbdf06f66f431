package dev.rensa.node.gossip;

import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reconstruction of one compact block from one peer. */
public final class Rebuild {

    private final BlockHeader header;
    private final BlockHash hash;
    private final ShortIdKey key;
    private final @Nullable Transaction[] places;

    /** Short ids by index; meaningless where a transaction came prefilled. */
    private final long[] shortIds;

    private final ShortIdMap<Integer> placeOf;
    private final boolean ambiguous;
    private int missing;
    private @Nullable List<Integer> requested;

    public Rebuild(Message.CompactBlock compact, BlockHash hash, long secret) {
        this.header = compact.header();
        this.hash = hash;
        this.key = ShortIdKey.of(hash, compact.salt());
        this.places = new @Nullable Transaction[compact.size()];
        this.shortIds = new long[compact.size()];
        this.placeOf = new ShortIdMap<>(secret);
        for (Message.Prefilled prefilled : compact.prefilled()) {
            places[prefilled.index()] = prefilled.transaction();
        }
        boolean twice = false;
        int next = 0;
        for (int place = 0; place < places.length; place++) {
            if (places[place] == null) {
                shortIds[place] = compact.ids().get(next++);
                twice |= placeOf.put(shortIds[place], place) != null;
            }
        }
        this.ambiguous = twice;
        this.missing = next;
    }

    public BlockHash hash() {
        return hash;
    }

    /** Whether two transactions have the same short id: it takes the whole body to tell them apart. */
    public boolean isAmbiguous() {
        return ambiguous;
    }

    public boolean isComplete() {
        return missing == 0;
    }

    /** Puts a transaction at its index, if it belongs to the block. Returns false when no more are needed. */
    public boolean offer(Transaction transaction) {
        Integer place = placeOf.get(key.shortId(transaction.id()));
        if (place != null) {
            Transaction present = places[place];
            if (present == null) {
                places[place] = transaction;
                missing--;
            } else if (!present.id().equals(transaction.id())) {
                // Two local transactions collide. The peer must supply the right one.
                places[place] = null;
                placeOf.remove(shortIds[place]);
                missing++;
            }
        }
        return missing > 0;
    }

    int missing() {
        return missing;
    }

    /** Takes a transaction that has arrived later. It only fills a gap, so an open request stays valid. */
    void fill(Transaction transaction) {
        Integer place = placeOf.get(key.shortId(transaction.id()));
        if (place != null && places[place] == null) {
            places[place] = transaction;
            missing--;
        }
    }

    /** The indexes to request, ascending: those without a transaction at the first call. */
    public List<Integer> missingPlaces() {
        if (requested == null) {
            requested = gaps();
        }
        return requested;
    }

    private List<Integer> gaps() {
        List<Integer> indexes = new ArrayList<>(missing);
        for (int place = 0; place < places.length; place++) {
            if (places[place] == null) {
                indexes.add(place);
            }
        }
        return indexes;
    }

    /** Adds the missing transactions. Returns false if they do not match the compact block. */
    public boolean complete(List<Transaction> answer) {
        List<Integer> indexes = missingPlaces();
        if (answer.size() != indexes.size()) {
            return false;
        }
        for (int i = 0; i < answer.size(); i++) {
            int place = indexes.get(i);
            if (key.shortId(answer.get(i).id()) != shortIds[place]) {
                return false;
            }
            places[place] = answer.get(i);
        }
        missing = 0;
        return true;
    }

    /**
     * The block, which must be complete. Its root may be wrong: another transaction of ours can have had the same short
     * id.
     */
    public Block block() {
        return new Block(header, Arrays.asList(places));
    }
}
