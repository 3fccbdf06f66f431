package dev.rensa.node.quorum;

import java.util.Optional;

/**
 * What a search has visited and found.
 *
 * @param returns the histories in which the validator of the last loss votes for a block again
 * @param states the states of single validators
 */
public record SearchResult(long histories, long returns, long states, Optional<Fault> fault) {

    /** What a search checks. */
    public enum Property {
        ONE_FINAL_BLOCK_PER_HEIGHT,
        /** R-Q1: a node accepts a final block, whichever certificate it has for the parent. */
        FINAL_BLOCKS_ARE_ACCEPTED,
        NO_CONTRADICTION,
        /** The product's own checks do not stop a validator. */
        INVARIANTS,
        /** Two ways to one state of the search have the same future. This checks the search, and not the product. */
        EQUAL_STATES_ACT_ALIKE
    }

    /** A broken property, with the history that breaks it in words. */
    public record Fault(Property property, String story) {}
}
