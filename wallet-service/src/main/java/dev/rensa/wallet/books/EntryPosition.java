package dev.rensa.wallet.books;

import dev.rensa.wallet.entry.Entry;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where an entry stands in a list. Entries are ordered by their time, and then by their place. */
public record EntryPosition(long atMillis, long place) implements Comparable<EntryPosition> {

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})-([0-9]{1,19})");

    private static final Comparator<EntryPosition> ORDER =
            Comparator.comparingLong(EntryPosition::atMillis).thenComparingLong(EntryPosition::place);

    /** Empty if the text is no position. */
    public static Optional<EntryPosition> parse(String text) {
        return Optional.of(FORM.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new EntryPosition(Long.parseLong(parts.group(1)), Long.parseUnsignedLong(parts.group(2))))
                .filter(position -> position.place() >= 0);
    }

    @Override
    public int compareTo(EntryPosition other) {
        return ORDER.compare(this, other);
    }

    boolean isExpiry() {
        return place >= Entry.EXPIRY_PLACES;
    }

    public String toText() {
        return atMillis + "-" + place;
    }
}
