package dev.rensa.protocol.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A day in an asset's offset from UTC, or {@link #NEVER} as the last day of a lot that does not expire.
 *
 * @param number days since 1970-01-01
 */
public record Day(int number) implements Comparable<Day> {

    private static final int LAST_NUMBER = 2_932_896;

    /** Width in bytes. */
    public static final int BYTES = Integer.BYTES;

    /** Twenty years: how many days a last day may lie ahead. It limits the distinct future last days of an asset. */
    public static final int MAX_AHEAD = 7_305;

    /** 9999-12-31. */
    public static final Day LAST = new Day(LAST_NUMBER);

    /** Later than every day. */
    public static final Day NEVER = new Day(Integer.MAX_VALUE);

    /**
     * Checks the bounds.
     *
     * @throws MalformedException if the day is not in the years 1970 to 9999
     */
    public Day {
        if (number < 0 || (number > LAST_NUMBER && number != Integer.MAX_VALUE)) {
            throw outOfRange();
        }
    }

    /**
     * The day of a date; {@link #NEVER} for null.
     *
     * @throws MalformedException if the date is not in the years 1970 to 9999
     */
    public static Day of(@Nullable LocalDate date) {
        if (date == null) {
            return NEVER;
        }
        if (date.toEpochDay() < 0 || date.toEpochDay() > LAST_NUMBER) {
            throw outOfRange();
        }
        return new Day((int) date.toEpochDay());
    }

    private static MalformedException outOfRange() {
        return new MalformedException(RejectionReason.MALFORMED, "a day must be between 1970-01-01 and 9999-12-31");
    }

    public static Day read(ByteReader reader) {
        return new Day(reader.readInt());
    }

    public void write(ByteWriter writer) {
        writer.writeU31(number);
    }

    public boolean isNever() {
        return number == Integer.MAX_VALUE;
    }

    public boolean isBefore(Day other) {
        return number < other.number;
    }

    /** The date; empty for {@link #NEVER}. */
    public Optional<LocalDate> date() {
        return isNever() ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(number));
    }

    /** The date as the APIs write it, such as {@code 2027-03-31}; null for {@link #NEVER}. */
    public @Nullable String toText() {
        return isNever() ? null : toString();
    }

    @Override
    public int compareTo(Day other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return date().map(LocalDate::toString).orElse("never");
    }
}
