package dev.rensa.node.chain.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;

/**
 * The figures of one shop for some days.
 *
 * @param amount redeemed or issued, whatever was undone
 * @param undone refunded or revoked
 */
public record ShopFigures(long amount, long undone) {

    public static final ShopFigures ZERO = new ShopFigures(0, 0);

    static ShopFigures read(ByteReader reader) {
        return new ShopFigures(reader.readU63(), reader.remaining() == 0 ? 0 : reader.readU63());
    }

    /** Without refunds the row is that of release 0.3, which must be able to open a store of rules 2. */
    byte[] toBytes() {
        ByteWriter writer = new ByteWriter(2 * Long.BYTES).writeU63(amount);
        return (undone == 0 ? writer : writer.writeU63(undone)).toBytes();
    }

    public ShopFigures plus(ShopFigures other) {
        return new ShopFigures(Math.addExact(amount, other.amount), Math.addExact(undone, other.undone));
    }

    ShopFigures times(int sign) {
        return new ShopFigures(sign * amount, sign * undone);
    }

    /** Negative if the period has undone more than its own amount. */
    public long net() {
        return amount - undone;
    }
}
