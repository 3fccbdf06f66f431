package dev.rensa.node.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Event ids of the form {@code epoch-number}. The number increases by one per event. The epoch changes at each start.
 */
final class EventIds {

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})");

    /**
     * A parsed event id.
     *
     * @param number the event's number; 0 unless the id is from the current run
     * @param reason why a stream cannot resume there; empty if the id is from the current run
     */
    record Position(long number, String reason) {

        boolean isOfThisStart() {
            return reason.isEmpty();
        }
    }

    private final long epoch;

    EventIds(long epoch) {
        this.epoch = epoch;
    }

    String of(long number) {
        return epoch + "-" + number;
    }

    Position parse(String id) {
        Matcher matcher = FORM.matcher(id);
        if (!matcher.matches()) {
            return new Position(0, "unknown-id");
        }
        return Long.parseLong(matcher.group(1)) == epoch
                ? new Position(Long.parseLong(matcher.group(2)), "")
                : new Position(0, "restarted");
    }
}
