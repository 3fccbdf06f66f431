package dev.rensa.node.quorum;

/**
 * What a node knows about the votes that its key has cast. {@link VotingPermit} moves from one state to the next, and
 * {@link OwnVotes} stores the state.
 */
sealed interface VoteHistory {

    /** The key may have voted anywhere, as after a lost volume. */
    record Unknown() implements VoteHistory {}

    /**
     * Lost votes of one epoch lie below a slot. Nothing is known about later epochs.
     *
     * @param epoch the number of that epoch
     * @param fromSlot the first slot without a lost vote
     * @param maySkipEarlier whether no open slot below it has a lost vote to finalize
     */
    record Bounded(long epoch, long fromSlot, boolean maySkipEarlier) implements VoteHistory {}

    /** The store has every vote in a slot that is still open. */
    record Complete() implements VoteHistory {}

    /** Whether a vote of any kind in a slot of the present epoch is sure to contradict no lost vote. */
    default boolean coversVotesIn(long slot) {
        return switch (this) {
            case Unknown _ -> false;
            case Bounded bounded -> slot >= bounded.fromSlot();
            case Complete _ -> true;
        };
    }

    /** Whether a vote to skip an open slot is sure to contradict no lost vote. */
    default boolean coversSkipIn(long slot) {
        return coversVotesIn(slot) || (this instanceof Bounded bounded && bounded.maySkipEarlier());
    }
}
