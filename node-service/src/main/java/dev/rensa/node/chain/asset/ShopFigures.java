package dev.rensa.node.chain.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;

/**
 * The figures of one shop for some days.
 *
 * @param redeemed whatever was refunded
 */
public record ShopFigures(long redeemed, long refunded) {

    public static final ShopFigures ZERO = new ShopFigures(0, 0);

    static ShopFigures read(ByteReader reader) {
        return new ShopFigures(reader.readU63(), reader.remaining() == 0 ? 0 : reader.readU63());
    }

    /** Without refunds the row is that of release 0.3, which must be able to open a store of rules 2. */
    byte[] toBytes() {
        ByteWriter writer = new ByteWriter(2 * Long.BYTES).writeU63(redeemed);
        return (refunded == 0 ? writer : writer.writeU63(refunded)).toBytes();
    }

    public ShopFigures plus(ShopFigures other) {
        return new ShopFigures(Math.addExact(redeemed, other.redeemed), Math.addExact(refunded, other.refunded));
    }

    ShopFigures times(int sign) {
        return new ShopFigures(sign * redeemed, sign * refunded);
    }

    /** What the shop is owed. It is negative if more was refunded than redeemed. */
    public long net() {
        return redeemed - refunded;
    }
}
