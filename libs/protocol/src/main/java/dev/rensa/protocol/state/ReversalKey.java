package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;

/**
 * The key of a {@link ReversalSum}.
 *
 * @param days those of a calendar sum, or level 3 with index 0 for all days
 */
public record ReversalKey(CalendarKey days) implements HashedKey, Comparable<ReversalKey> {

    static final int KIND = 0x87;

    /** The key of the sum that covers all days. */
    public static ReversalKey total(AssetId asset) {
        return new ReversalKey(new CalendarKey(asset, CalendarKey.LEVELS, 0));
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        days.writeName(writer);
    }

    @Override
    public ReversalSum absent() {
        return new ReversalSum(this, 0, 0);
    }

    @Override
    public int compareTo(ReversalKey other) {
        return days.compareTo(other.days);
    }
}
