package dev.rensa.node.quorum.finality;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * All changes of the validators since block 0.
 *
 * @param first the validators of the genesis
 * @param ends in ascending height
 */
public record Epochs(Validators first, List<End> ends) {

    /**
     * The last block of an epoch.
     *
     * @param key the key that this block added or removed
     */
    public record End(long height, PublicKey key) {}

    private static final int END_BYTES = Long.BYTES + PublicKey.LENGTH;

    public Epochs {
        ends = List.copyOf(ends);
    }

    Epochs endedAt(long height, PublicKey key) {
        List<End> longer = new ArrayList<>(ends);
        longer.add(new End(height, key));
        return new Epochs(first, longer);
    }

    public boolean isEnd(long height) {
        return ends.stream().anyMatch(end -> end.height() == height);
    }

    /** The height of an epoch's last block; empty while that epoch goes on. */
    public OptionalLong endOf(long epoch) {
        return epoch < ends.size() ? OptionalLong.of(ends.get((int) epoch).height()) : OptionalLong.empty();
    }

    /** The ends of epochs below a height. */
    public List<End> endsBelow(long height) {
        return ends.stream().filter(end -> end.height() < height).toList();
    }

    /** The validators that voted on the block at a height. */
    public Validators validatorsAt(long height) {
        Validators validators = first;
        for (End end : endsBelow(height)) {
            validators = validators.changedBy(end.key());
        }
        return validators;
    }

    /** R-Q4: what the block at a height has in place of a ballot, if its parent is a checkpoint. */
    public Hash sealAt(long height, Map<PublicKey, PublicKey> ballots) {
        Epochs before = new Epochs(first, endsBelow(height));
        return Seal.of(validatorsAt(height).epochId(before.ends.size()), before.toBytes(), ballots);
    }

    byte[] toBytes() {
        return new ByteWriter(Integer.BYTES + ends.size() * END_BYTES)
                .writeList(ends, (w, end) -> w.writeU63(end.height()).writeFixed(end.key()))
                .toBytes();
    }

    static Epochs of(Validators first, byte[] bytes) {
        return new Epochs(
                first,
                ByteReader.decodeAll(
                        bytes,
                        reader -> reader.readList(
                                Integer.MAX_VALUE,
                                END_BYTES,
                                r -> new End(r.readU63(), r.readFixed(PublicKey.LENGTH, PublicKey::of)))));
    }
}
