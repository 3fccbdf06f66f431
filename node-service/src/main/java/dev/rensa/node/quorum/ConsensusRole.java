package dev.rensa.node.quorum;

import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.Optional;

/**
 * This node's role in the consensus.
 *
 * @param isValidator whether it is one of the current validators
 * @param isVoting false while its history is incomplete, or its key is used elsewhere
 * @param isAbandoned whether its chain belongs to a history that was lost at a restore
 * @param slot the slot that is being decided
 * @param standstill why no block becomes final
 */
public record ConsensusRole(
        boolean isValidator, boolean isVoting, boolean isAbandoned, long slot, Optional<StandstillView> standstill) {}
