package dev.rensa.node.quorum;

import java.util.Optional;

/**
 * This node's part in the consensus.
 *
 * @param isValidator whether it is one of the present validators
 * @param isVoting false while its history is incomplete, or its key is used elsewhere
 * @param slot the slot that is being decided
 * @param problem why no block becomes final although one should, in sentences for people
 */
public record ConsensusRole(boolean isValidator, boolean isVoting, long slot, Optional<String> problem) {}
