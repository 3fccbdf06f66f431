package dev.rensa.protocol.quorum;

import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;

/** The kinds of votes for a slot. On the wire a kind is its {@link #number()}. */
public enum VoteKind {
    /** The block is valid and was proposed in this slot. The leader's own vote is its proposal. */
    NOTARIZE(1),
    /** The slot took too long. */
    SKIP(2),
    /** The block was notarized in this slot, and the validator will never vote to skip the slot. */
    FINALIZE(3);

    private final int number;

    VoteKind(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /**
     * The kind with this number.
     *
     * @throws MalformedException if there is none
     */
    public static VoteKind ofNumber(int number) {
        return switch (number) {
            case 1 -> NOTARIZE;
            case 2 -> SKIP;
            case 3 -> FINALIZE;
            default ->
                throw new MalformedException(RejectionReason.NOT_CANONICAL, "vote kind " + number + " is unknown");
        };
    }
}
