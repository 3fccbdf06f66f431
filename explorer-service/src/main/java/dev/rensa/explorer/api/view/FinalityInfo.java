package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How validators made a block final.
 *
 * @param proposer the validator that proposed it
 * @param slot in which it was proposed
 * @param finalSlot in which it became final; a later one if the first votes did not suffice
 * @param epoch number of the set of validators, from 0
 * @param voters the first validators whose votes decided; empty if the nodes have the proof of a later block only
 * @param missed the leaders that were skipped before, in the order of their slots
 * @param wish the node that the proposer wants to add to the validators or remove from them; absent if none
 * @param latencyMillis from the block's own time until the first node had it as final; absent if no node was watched then
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FinalityInfo(
        NodeRef proposer,
        long slot,
        long finalSlot,
        long epoch,
        List<NodeRef> voters,
        List<NodeRef> missed,
        @Nullable NodeRef wish,
        @Nullable Long latencyMillis) {}
