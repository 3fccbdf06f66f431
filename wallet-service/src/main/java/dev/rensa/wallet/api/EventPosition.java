package dev.rensa.wallet.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A position in the event log, written as {@code EPOCH-SEQUENCE}. A restored wallet reuses sequence numbers, so it gets
 * a new epoch.
 *
 * @param epoch null where only the number is given
 * @param sequence the last number that was seen
 */
record EventPosition(@Nullable Long epoch, long sequence) {

    private static final EventPosition NOWHERE = new EventPosition(null, -1);

    private static final Pattern FORM = Pattern.compile("(?:([0-9]{1,18})-)?([0-9]{1,18})");

    /** Parses an event id or a plain number. Any other text gives a position that matches no log. */
    static EventPosition of(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return NOWHERE;
        }
        String epoch = parts.group(1);
        return new EventPosition(epoch == null ? null : Long.parseLong(epoch), Long.parseLong(parts.group(2)));
    }

    /** Whether the current log contains this position. */
    boolean isWithin(EventPosition now) {
        return sequence >= 0 && sequence <= now.sequence && (epoch == null || epoch.equals(now.epoch));
    }

    /** Returns another position in the same log. */
    EventPosition at(long other) {
        return new EventPosition(epoch, other);
    }

    @Override
    public String toString() {
        return epoch + "-" + sequence;
    }
}
