package dev.rensa.node.quorum.finality;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;

/**
 * How one block became final.
 *
 * @param proposer the validator that proposed it
 * @param slot in which it was proposed
 * @param finalSlot in which it became final
 * @param epoch number of the set of validators
 * @param voters the validators whose votes finalized it; empty if this node has only the certificate of a later block
 * @param missed leaders that were skipped before
 */
public record Finality(
        PublicKey proposer, long slot, long finalSlot, long epoch, List<PublicKey> voters, List<PublicKey> missed) {}
