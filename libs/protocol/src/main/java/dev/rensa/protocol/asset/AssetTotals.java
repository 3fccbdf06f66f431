package dev.rensa.protocol.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;

/**
 * The totals of an asset up to some time, in units. What is neither redeemed nor expired is outstanding.
 *
 * @param issued less what was revoked
 * @param redeemed less what was refunded
 * @param expired what was left in lots at the end of their last days
 */
public record AssetTotals(long issued, long redeemed, long expired, long outstanding) {

    public static final AssetTotals ZERO = of(0, 0, 0);

    /** Width in bytes. */
    public static final int BYTES = 4 * Long.BYTES;

    public static AssetTotals of(long issued, long redeemed, long expired) {
        return new AssetTotals(issued, redeemed, expired, issued - redeemed - expired);
    }

    public static AssetTotals read(ByteReader reader) {
        return new AssetTotals(reader.readU63(), reader.readU63(), reader.readU63(), reader.readU63());
    }

    public void write(ByteWriter writer) {
        writer.writeU63(issued).writeU63(redeemed).writeU63(expired).writeU63(outstanding);
    }
}
