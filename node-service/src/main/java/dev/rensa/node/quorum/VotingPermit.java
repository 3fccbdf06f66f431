package dev.rensa.node.quorum;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides the first slot in which this validator may vote after a start. A validator whose storage lacks votes that it
 * has cast (a lost volume, a restored copy) could contradict them. It asks the others for their positions and waits
 * until every slot in which it may have voted has ended. Writer thread only.
 */
final class VotingPermit {
    private final boolean hasHistory;
    private final long highestSlot;

    /** The newest answers. Each validator sends its certificates, and the newest vote of this validator, before its answer. */
    private final Map<PublicKey, QuorumMessage.Position> answers = new HashMap<>();

    /** Highest slot of a vote that this validator has cast, as reported by peers. */
    private long heardSlot;

    VotingPermit(OwnVotes votes) {
        this.hasHistory = votes.isKnown();
        this.highestSlot = votes.highestSlot();
    }

    void answered(PublicKey validator, QuorumMessage.Position position) {
        answers.put(validator, position);
    }

    /** A peer sent a valid vote of this validator. */
    void heardOwnVote(long slot) {
        heardSlot = Math.max(heardSlot, slot);
    }

    /**
     * The first slot in which this validator may vote. Empty until enough others have reported their positions.
     *
     * @param height of the newest final block here
     * @param current the first slot that is not decided, as far as is known here
     * @param isNew whether that block made this node a validator. The others may have no quorum without it, so it votes
     *     at once if they have no later block and none of its votes
     */
    OptionalLong fromSlot(Validators validators, long height, long current, boolean isNew) {
        if (isNew) {
            answers.values().removeIf(answer -> answer.height() < height);
        }
        if (answers.size() < validators.quorum() - 1) {
            return OptionalLong.empty();
        }
        boolean isComplete = hasHistory
                ? highestSlot >= heardSlot
                : isNew
                        && heardSlot == 0
                        && answers.values().stream()
                                        .filter(answer -> answer.height() == height)
                                        .count()
                                >= validators.quorum() - 1;
        if (isComplete) {
            return OptionalLong.of(0);
        }
        // This validator can have voted in slot s + 1 at most, where quorum − 1 others decided s. At least quorum − 1 −
        // tolerated of them are honest and had reached s. It must catch up with enough validators to include one of
        // these.
        long reached = answers.values().stream()
                .filter(answer -> answer.height() <= height && answer.slot() <= current)
                .count();
        return reached > validators.size() - validators.quorum() + validators.tolerated()
                ? OptionalLong.of(current + 2)
                : OptionalLong.empty();
    }
}
