package dev.rensa.node.sync;

/**
 * How far one chain may be behind another. Networks make a block every few seconds or ten in a second, so neither a
 * count nor a duration fits all. The larger of the two applies.
 *
 * @param millis a time at the network's full pace
 */
public record Lag(int blocks, long millis) {

    /** A genesis may ask for less, but a node cannot count on its network being faster. */
    private static final long MIN_SPACING_MILLIS = 100;

    /** The lag in blocks, on a network with this time between blocks. */
    public long blocksAt(long spacingMillis) {
        return Math.max(blocks, millis / Math.max(spacingMillis, MIN_SPACING_MILLIS));
    }
}
