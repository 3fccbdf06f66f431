package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Statement;
import java.util.List;
import java.util.Optional;

/** What can happen to one validator in a search. */
sealed interface SearchInput {

    record Timeout() implements SearchInput {}

    /** A new process begins on the same store. */
    record Restart() implements SearchInput {}

    record Deliver(Statement certificate) implements SearchInput {}

    /** The chain downloads all blocks up to a certified one before the validator's next step. */
    record Download(Statement finality) implements SearchInput {}

    /** The leader's vote arrives. A leader drafts that block instead. */
    record Propose(Statement proposal) implements SearchInput {}

    /**
     * Some validators answer the question for their positions.
     *
     * @param position what they all answer; empty for the receiver's own position
     */
    record Answers(List<Integer> senders, Optional<QuorumMessage.Position> position) implements SearchInput {}

    default String inWords() {
        return switch (this) {
            case Timeout _ -> "times out";
            case Restart _ -> "restarts";
            case Deliver(var certificate) -> "gets the certificate to " + certificate;
            case Download(var finality) -> "downloads the chain with the certificate to " + finality;
            case Propose(var proposal) -> "drafts or is proposed " + proposal.block;
            case Answers answers -> "has reached the answers of the validators " + answers.senders();
        };
    }
}
