package dev.rensa.node.sync;

import dev.rensa.protocol.genesis.QuorumRules;

/**
 * How far one chain may be behind another. Networks make a block every few seconds or a hundred in a second, so neither a
 * count nor a duration fits all. The larger of the two applies.
 *
 * @param millis a time at the network's full pace
 */
public record Lag(int blocks, long millis) {

    /** A genesis may ask for less, but a node cannot count on its network being faster. */
    private static final long MIN_SPACING_MILLIS = QuorumRules.DEFAULT_SPACING_MILLIS;

    /** The lag in blocks, on a network with this time between blocks. */
    public long blocksAt(long spacingMillis) {
        return Math.max(blocks, millis / Math.max(spacingMillis, MIN_SPACING_MILLIS));
    }
}
