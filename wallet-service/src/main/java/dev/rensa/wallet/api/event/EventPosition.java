package dev.rensa.wallet.api.event;

import dev.rensa.wallet.transfer.TransferFeed;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A position in the event log, written as {@code STAMP-SEQUENCE}. A database that went back uses sequence numbers again.
 * The stamp tells the events apart: it is the sum of the event's time and the log's epoch.
 *
 * @param stamp null where only the number is given
 * @param sequence the last number that was seen
 */
record EventPosition(@Nullable Long stamp, long sequence) {

    private static final EventPosition NOWHERE = new EventPosition(null, -1);

    private static final Pattern FORM = Pattern.compile("(?:([0-9]{1,18})-)?([0-9]{1,18})");

    /** Parses an event id or a plain number. Any other text gives a position that matches no log. */
    static EventPosition of(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return NOWHERE;
        }
        String stamp = parts.group(1);
        return new EventPosition(stamp == null ? null : Long.parseLong(stamp), Long.parseLong(parts.group(2)));
    }

    /** The position of an event in a log. */
    static EventPosition in(TransferFeed feed, long sequence) {
        return new EventPosition(feed.epoch() + feed.timeOf(sequence), sequence);
    }

    /** This position with its full stamp, if the log contains it. Clients may keep ids whose stamp is only the epoch. */
    Optional<EventPosition> within(TransferFeed feed) {
        if (sequence < 0 || sequence > feed.last()) {
            return Optional.empty();
        }
        return Optional.of(in(feed, sequence)).filter(full -> stamp == null || equals(full) || stamp == feed.epoch());
    }

    @Override
    public String toString() {
        return stamp + "-" + sequence;
    }
}
