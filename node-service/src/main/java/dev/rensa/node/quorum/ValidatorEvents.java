package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Vote;

/** Receives the consensus events that matter to operators. Methods run on the writer thread and must not block. */
public interface ValidatorEvents {

    /** Ignores all events. */
    ValidatorEvents NONE = new ValidatorEvents() {};

    /** A quorum skipped a slot of this leader. */
    default void slotMissed(long slot, PublicKey leader) {}

    /**
     * A block became final here.
     *
     * @param millis since this node saw its proposal
     */
    default void finalized(BlockHash block, long millis) {}

    /** A validator contradicted itself. */
    default void evidence(Vote one, Vote other) {}

    /** Another process votes with this validator's key. This validator stops voting. */
    default void keyUsedElsewhere(Vote vote) {}

    /**
     * This validator does not have all votes that it may have cast, and waits.
     *
     * @param fromSlot slot in which it votes again
     */
    default void historyMissing(PublicKey self, long fromSlot) {}
}
