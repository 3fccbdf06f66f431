package dev.rensa.client.joint;

import java.time.LocalDate;

/**
 * A day in an asset's offset from UTC, or {@link #NEVER}.
 *
 * @param number days since 1970-01-01
 */
record Day(int number) implements Comparable<Day> {

    /** The last day of a lot that does not expire. It follows every other day. */
    static final Day NEVER = new Day(Integer.MAX_VALUE);

    private static final LocalDate LAST = LocalDate.of(9999, 12, 31);

    static Day of(LocalDate date) {
        if (date.isBefore(LocalDate.EPOCH) || date.isAfter(LAST)) {
            throw new IllegalArgumentException("a day must be between 1970-01-01 and " + LAST);
        }
        return new Day((int) date.toEpochDay());
    }

    /** Reads a date such as {@code 2027-03-31}, or {@code never}. */
    static Day parse(String text) {
        return text.equals("never") ? NEVER : of(LocalDate.parse(text));
    }

    boolean isBefore(Day other) {
        return number < other.number;
    }

    @Override
    public int compareTo(Day other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return equals(NEVER) ? "never" : LocalDate.ofEpochDay(number).toString();
    }
}
