package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;

/**
 * The figures of an asset for some consecutive days.
 *
 * @param issued on these days, whatever was revoked
 * @param redeemed on these days, whatever was refunded
 * @param due what is left in all lots with one of these last days, cleared lots included
 */
public record CalendarSum(CalendarKey stateKey, long issued, long redeemed, long due) implements HashedEntry {

    static CalendarSum read(ByteReader reader) {
        CalendarKey key = new CalendarKey(AssetId.read(reader), reader.readU8(), reader.readU31());
        key.requireDays();
        return new CalendarSum(key, reader.readU63(), reader.readU63(), reader.readU63());
    }

    /** Adds to the figures. */
    public CalendarSum plus(long moreIssued, long moreRedeemed, long moreDue) {
        return new CalendarSum(
                stateKey,
                Math.addExact(issued, moreIssued),
                Math.addExact(redeemed, moreRedeemed),
                Math.addExact(due, moreDue));
    }

    @Override
    public boolean isEmpty() {
        return issued == 0 && redeemed == 0 && due == 0;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        writer.writeU63(issued).writeU63(redeemed).writeU63(due);
    }
}
