package dev.rensa.node.quorum;

import dev.rensa.node.fuzz.FuzzCheck;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.node.quorum.rules.ArmingSignal;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.quorum.Vote;
import dev.rensa.protocol.quorum.VoteKind;
import dev.rensa.protocol.quorum.VoteStatement;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The messages of the consensus, and the verification of the votes and certificates in them. */
public final class ConsensusFuzz {
    private static final PrivateKey KEY = PrivateKey.of(HexFormat.of().parseHex("33".repeat(32)));
    private static final Validators VALIDATORS = new Validators(List.of(KEY.publicKey()));

    private ConsensusFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.roundTrip(input, ConsensusFuzz::decode, ConsensusFuzz::encode);
    }

    public static List<byte[]> seeds() {
        List<Vote> votes = Stream.of(VoteKind.values())
                .map(kind -> new VoteStatement(VALIDATORS.epochId(0), 1, kind, BlockHash.ZERO))
                .map(statement -> Vote.sign(statement, BlockHash.ZERO, KEY))
                .toList();
        return Stream.of(
                        new QuorumMessage.Votes(votes),
                        new QuorumMessage.Certificates(votes.stream()
                                .map(vote -> Certificate.of(List.of(vote), VALIDATORS))
                                .toList()),
                        new QuorumMessage.GetProposal(BlockHash.ZERO),
                        new QuorumMessage.Armed(List.of(ArmingSignal.sign(
                                KEY.publicKey(), 2, 7, BlockHash.ZERO, hash -> Schnorr.sign(KEY, hash, new byte[32])))),
                        new QuorumMessage.LabTime(7),
                        new QuorumMessage.Unreached(List.of(PublicKey.ZERO)),
                        new QuorumMessage.Position(7, 9, true))
                .map(ConsensusFuzz::encode)
                .toList();
    }

    private static QuorumMessage decode(byte[] bytes) {
        QuorumMessage message = QuorumMessage.of(new Message.Consensus(ByteBuffer.wrap(bytes)));
        Tally tally = new Tally(
                BlockHash.ZERO, EpochState.begin(BlockHash.ZERO, VALIDATORS), _ -> false, ValidatorEvents.NONE);
        switch (message) {
            case QuorumMessage.Votes(var votes) -> votes.forEach(tally::received);
            case QuorumMessage.Certificates(var certificates) -> certificates.forEach(tally::received);
            case QuorumMessage.GetProposal _,
                    QuorumMessage.Position _,
                    QuorumMessage.Armed _,
                    QuorumMessage.LabTime _,
                    QuorumMessage.Unreached _ -> {}
        }
        if (tally.slots().current() > 2) {
            throw new AssertionError("only slot 1 has signed votes, but a later one is decided");
        }
        return message;
    }

    private static byte[] encode(QuorumMessage message) {
        ByteBuffer payload = ((Message.Consensus) message.toMessage()).payload();
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return bytes;
    }
}
