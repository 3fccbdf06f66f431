package dev.rensa.protocol.state;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Comparator;

/**
 * The key of a {@link CalendarSum}.
 *
 * @param level 0, 1 or 2: the sum covers 1, 32 or 1,024 days
 * @param index the number of a covered day, divided by the number of covered days
 */
public record CalendarKey(AssetId asset, int level, int index) implements HashedKey, Comparable<CalendarKey> {

    public static final int LEVELS = 3;

    /** A sum covers 2⁵ sums of the level below. */
    public static final int LEVEL_BITS = 5;

    static final int KIND = 0x84;

    private static final Comparator<CalendarKey> ORDER = Comparator.comparing(CalendarKey::asset)
            .thenComparingInt(CalendarKey::level)
            .thenComparingInt(CalendarKey::index);

    /** The key of the sum at a level that covers a day. */
    public static CalendarKey covering(AssetId asset, int level, Day day) {
        return new CalendarKey(asset, level, day.number() >> (LEVEL_BITS * level));
    }

    void requireDays() {
        if (level >= LEVELS || index > covering(asset, level, Day.LAST).index()) {
            throw new MalformedException(RejectionReason.MALFORMED, "a sum of an asset's calendar covers no day");
        }
    }

    @Override
    public int kind() {
        return KIND;
    }

    @Override
    public void writeName(ByteWriter writer) {
        writer.writeFixed(asset).writeU8(level).writeU31(index);
    }

    @Override
    public CalendarSum absent() {
        return new CalendarSum(this, 0, 0, 0);
    }

    @Override
    public int compareTo(CalendarKey other) {
        return ORDER.compare(this, other);
    }
}
