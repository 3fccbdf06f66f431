package dev.rensa.node.quorum;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.rules.ArmingSignal;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteStatement;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.ByteBuffer;
import java.util.List;

/** The additional peer messages of quorum networks (docs/internals/protocol-peers.md, section 9). */
sealed interface QuorumMessage {

    /** Maximum number of votes per message: enough for all validators in several slots. */
    int MAX_VOTES = 1_024;

    /** Maximum number of certificates per message: one for each header of a response. */
    int MAX_CERTIFICATES = 2_000;

    /** New or repeated votes. */
    record Votes(List<Vote> votes) implements QuorumMessage {
        public Votes {
            votes = List.copyOf(votes);
        }
    }

    /** Certificates that blocks are final (sent before their headers) or that slots are decided. */
    record Certificates(List<Certificate> certificates) implements QuorumMessage {
        public Certificates {
            certificates = List.copyOf(certificates);
        }
    }

    /** Asks for a proposed block, which comes as a compact block. */
    record GetProposal(BlockHash block) implements QuorumMessage {}

    /**
     * A validator's position. A response is preceded by the certificates that the receiver lacks and by the receiver's
     * newest vote.
     *
     * @param height of its newest final block
     * @param slot that it works on
     * @param isAnswer false if the receiver should answer
     */
    record Position(long height, long slot, boolean isAnswer) implements QuorumMessage {}

    /** The latest signals of validators. Only for peers that know rules 2. */
    record Armed(List<ArmingSignal> signals) implements QuorumMessage {

        public Armed {
            signals = List.copyOf(signals);
        }
    }

    /** How far the sender's lab has moved its clock. Only for peers that know rules 2. */
    record LabTime(long aheadMillis) implements QuorumMessage {}

    /** P-31: the validators to which the sender has no link. It replaces the sender's previous list. */
    record Unreached(List<PublicKey> validators) implements QuorumMessage {
        public Unreached {
            validators = List.copyOf(validators);
        }
    }

    /** Encodes this message for the peer protocol. */
    default Message toMessage() {
        ByteWriter writer = new ByteWriter(512);
        switch (this) {
            case Votes(var votes) -> writer.writeU8(1).writeList(votes, (w, vote) -> vote.write(w));
            case Certificates(var certificates) ->
                writer.writeU8(2).writeList(certificates, (w, certificate) -> certificate.write(w));
            case GetProposal(var block) -> writer.writeU8(3).writeFixed(block);
            case Position(long height, long slot, boolean isAnswer) ->
                writer.writeU8(4).writeU63(height).writeU63(slot).writeU8(isAnswer ? 1 : 0);
            case Armed(var signals) -> writer.writeU8(5).writeList(signals, (w, signal) -> signal.write(w));
            case LabTime(long aheadMillis) -> writer.writeU8(6).writeU63(aheadMillis);
            case Unreached(var validators) -> writer.writeU8(7).writeList(validators, ByteWriter::writeFixed);
        }
        return new Message.Consensus(ByteBuffer.wrap(writer.toBytes()));
    }

    /**
     * Decodes a message from the peer protocol.
     *
     * @throws MalformedException if the form is not canonical
     */
    static QuorumMessage of(Message.Consensus message) {
        byte[] bytes = new byte[message.payload().remaining()];
        message.payload().duplicate().get(bytes);
        return ByteReader.decodeAll(bytes, QuorumMessage::read);
    }

    private static boolean readFlag(ByteReader reader) {
        int flag = reader.readU8();
        if (flag > 1) {
            throw new MalformedException(RejectionReason.NOT_CANONICAL, "the flag of a position is " + flag);
        }
        return flag == 1;
    }

    private static QuorumMessage read(ByteReader reader) {
        int type = reader.readU8();
        return switch (type) {
            case 1 -> new Votes(reader.readList(MAX_VOTES, Vote.BYTES, Vote::read));
            case 2 ->
                new Certificates(
                        reader.readList(MAX_CERTIFICATES, VoteStatement.BYTES + Long.BYTES, Certificate::read));
            case 3 -> new GetProposal(reader.readFixed(BlockHash.LENGTH, BlockHash::of));
            case 4 -> new Position(reader.readU63(), reader.readU63(), readFlag(reader));
            case 5 -> new Armed(reader.readList(Validators.MAX_SIZE, ArmingSignal.BYTES, ArmingSignal::read));
            case 6 -> new LabTime(reader.readU63());
            case 7 ->
                new Unreached(reader.readList(
                        Validators.MAX_SIZE,
                        PublicKey.LENGTH,
                        each -> each.readFixed(PublicKey.LENGTH, PublicKey::of)));
            default ->
                throw new MalformedException(
                        RejectionReason.UNKNOWN_VERSION, "consensus message type " + type + " is unknown");
        };
    }
}
