package dev.rensa.node.quorum;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.rules.ArmingSignal;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Vote;
import java.util.List;
import java.util.Optional;

/** Makes and reads the messages of the consensus, for tests outside this package. */
public final class ConsensusMessages {

    private ConsensusMessages() {}

    public static Message votes(Vote... votes) {
        return new QuorumMessage.Votes(List.of(votes)).toMessage();
    }

    public static Message certificates(Certificate... certificates) {
        return new QuorumMessage.Certificates(List.of(certificates)).toMessage();
    }

    public static Message getProposal(BlockHash block) {
        return new QuorumMessage.GetProposal(block).toMessage();
    }

    /** A position that asks for the receiver's. */
    public static Message question(long height, long slot) {
        return new QuorumMessage.Position(height, slot, false).toMessage();
    }

    /** A position that answers a question. */
    public static Message answer(long height, long slot) {
        return new QuorumMessage.Position(height, slot, true).toMessage();
    }

    public static Message unreached(PublicKey... validators) {
        return new QuorumMessage.Unreached(List.of(validators)).toMessage();
    }

    public static Message armed(ArmingSignal... signals) {
        return new QuorumMessage.Armed(List.of(signals)).toMessage();
    }

    public static Message labTime(long aheadMillis) {
        return new QuorumMessage.LabTime(aheadMillis).toMessage();
    }

    public static List<ArmingSignal> signalsIn(Message message) {
        return content(message) instanceof QuorumMessage.Armed(var signals) ? signals : List.of();
    }

    public static List<Vote> votesIn(Message message) {
        return ValidatorLab.votesOf(message);
    }

    public static List<Certificate> certificatesIn(Message message) {
        return content(message) instanceof QuorumMessage.Certificates(var certificates) ? certificates : List.of();
    }

    public static boolean isQuestion(Message message) {
        return content(message) instanceof QuorumMessage.Position position && !position.isAnswer();
    }

    /** The slot, if the message is an answer to a position. */
    public static Optional<Long> answeredSlotIn(Message message) {
        return content(message) instanceof QuorumMessage.Position position && position.isAnswer()
                ? Optional.of(position.slot())
                : Optional.empty();
    }

    public static boolean isPosition(Message message) {
        return content(message) instanceof QuorumMessage.Position;
    }

    /** A position with other numbers. */
    public static Message moved(Message position, long blocks, long slots) {
        QuorumMessage.Position old = (QuorumMessage.Position) content(position);
        return new QuorumMessage.Position(
                        Math.max(0, old.height() + blocks), Math.max(0, old.slot() + slots), old.isAnswer())
                .toMessage();
    }

    private static Object content(Message message) {
        return message instanceof Message.Consensus consensus ? QuorumMessage.of(consensus) : message;
    }
}
