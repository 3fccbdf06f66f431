package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.Comparator;

/** The key of a {@link Lot}. Keys compare by holder, asset and last day. */
public record LotKey(PublicKey holder, AssetId asset, Day lastDay) implements HashedKey, Comparable<LotKey> {

    static final int KIND = 0x82;

    private static final Comparator<LotKey> ORDER =
            Comparator.comparing(LotKey::holder).thenComparing(LotKey::asset).thenComparing(LotKey::lastDay);

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        lastDay.write(writer.writeFixed(holder).writeFixed(asset));
    }

    @Override
    public Lot absent() {
        return new Lot(this, 0);
    }

    @Override
    public int compareTo(LotKey other) {
        return ORDER.compare(this, other);
    }
}
