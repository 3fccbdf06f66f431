package dev.rensa.explorer.history;

/**
 * An event as it was published.
 *
 * @param number increases in publication order; 0 before it is stored
 * @param timeMillis when it was published, milliseconds since 1970-01-01 UTC
 * @param name of the event's kind
 * @param json what it says
 */
public record PublishedEvent(long number, long timeMillis, String name, String json) {

    /** Name of the rows with a snapshot of all heads. They are not published. */
    public static final String KEYFRAME = "heads";
}
