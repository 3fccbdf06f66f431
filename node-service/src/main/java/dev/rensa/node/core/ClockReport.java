package dev.rensa.node.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of this node's clock.
 *
 * @param offsetMillis this node's clock minus the median of its peers' clocks, positive where it is ahead; empty if no
 *     peer reports its time
 * @param peers independent peers that were compared
 * @param blockedMillis how long no block can follow the head, because the newest blocks are dated ahead of this clock
 *     (R-H5 and R-H6 of docs/internals/protocol.md); 0 normally
 */
public record ClockReport(State state, OptionalLong offsetMillis, int peers, long blockedMillis) {

    /** How this node's clock compares to those of its peers. */
    public enum State {
        /** No peer has reported its time. */
        UNKNOWN,
        /** It is near enough to its peers' clocks. */
        AGREES,
        /** It is too far from them, and there are too few to say which clock is wrong. */
        DIFFERS,
        /** Most clocks agree that this one is ahead. */
        AHEAD,
        /** Most clocks agree that this one is late. */
        BEHIND
    }

    /** Whether this node's clock is known to be wrong, by so much that its chain cannot be relied on. */
    public boolean isWrong() {
        return state == State.AHEAD || state == State.BEHIND;
    }

    /** Whether a block that is made now can be valid here and elsewhere. */
    public boolean mayMine() {
        return !isWrong() && blockedMillis == 0;
    }

    /** What is wrong and by how much, as readable text; empty if nothing is. */
    public Optional<String> problem() {
        List<String> sentences = new ArrayList<>();
        String off = duration(Math.abs(offsetMillis.orElse(0)));
        String compared = " (" + peers + " compared)";
        switch (state) {
            case AHEAD ->
                sentences.add("This node's clock is " + off + " ahead of its peers' clocks" + compared
                        + ", so they refuse any block that it mines. Set the clock of this machine.");
            case BEHIND ->
                sentences.add("This node's clock is " + off + " behind its peers' clocks" + compared
                        + ", so it refuses any block that they mine. Set the clock of this machine.");
            case DIFFERS ->
                sentences.add("This node's clock is " + off + (offsetMillis.orElse(0) > 0 ? " ahead of" : " behind")
                        + " its peers' clocks" + compared
                        + ". One of them is wrong; check the clocks of all machines.");
            case UNKNOWN, AGREES -> {
                // No problem to report.
            }
        }
        if (blockedMillis > 0) {
            sentences.add("The newest blocks are dated " + duration(blockedMillis + ClockWatch.TOLERANCE_MILLIS)
                    + " ahead of this node's clock. Either they were made by a clock that ran ahead, or this clock is"
                    + " behind. No block can follow for " + duration(blockedMillis) + ".");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    /** The two largest units that are not 0, for example {@code 2 min 5 s}. */
    private static String duration(long millis) {
        Duration time = Duration.ofMillis(millis).plusMillis(500);
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        if (time.toHours() > 0) {
            return time.toHours() + " h " + time.toMinutesPart() + " min";
        }
        return time.toMinutes() > 0
                ? time.toMinutes() + " min " + time.toSecondsPart() + " s"
                : time.toSeconds() + " s";
    }
}
