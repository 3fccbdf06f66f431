package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;

/**
 * What the issuer of an asset has undone on some consecutive days. It is an entry of its own, so that the entries of
 * rules 2 keep their bytes and no sum becomes negative.
 */
public record ReversalSum(ReversalKey stateKey, long refunded, long revoked) implements HashedEntry {

    static ReversalSum read(ByteReader reader) {
        ReversalKey key = new ReversalKey(new CalendarKey(AssetId.read(reader), reader.readU8(), reader.readU31()));
        if (!key.equals(ReversalKey.total(key.days().asset()))) {
            key.days().requireDays();
        }
        return new ReversalSum(key, reader.readU63(), reader.readU63());
    }

    /** Adds to the figures. */
    public ReversalSum plus(long moreRefunded, long moreRevoked) {
        return new ReversalSum(stateKey, Math.addExact(refunded, moreRefunded), Math.addExact(revoked, moreRevoked));
    }

    @Override
    public boolean isEmpty() {
        return refunded == 0 && revoked == 0;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeU63(refunded).writeU63(revoked);
    }
}
