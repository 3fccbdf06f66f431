package dev.rensa.protocol.api;

import java.util.List;

/**
 * How validators made a block final.
 *
 * @param proposer node key of the validator that proposed it
 * @param slot in which it was proposed
 * @param finalSlot in which it became final; a later one if the first votes did not suffice
 * @param epoch number of the set of validators, from 0
 * @param voters node keys of the first validators whose votes decided; empty if this node has the proof of a later
 *     block only
 * @param missed node keys of the leaders that were skipped before, in the order of their slots
 */
public record FinalityView(
        String proposer, long slot, long finalSlot, long epoch, List<String> voters, List<String> missed) {}
