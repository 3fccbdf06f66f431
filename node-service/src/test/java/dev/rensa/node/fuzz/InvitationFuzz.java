package dev.rensa.node.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.join.JoinedNetwork;
import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.ResultCode;
import dev.rensa.node.peer.MessageSamples;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisEncoding;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Any invitation, followed by the true genesis: refused with a code, or accepted with the block of the join text. */
public final class InvitationFuzz {

    private static final Genesis GENESIS = AssetSamples.genesis("copy-genesis");
    private static final JoinText.FinalBlock BLOCK = new JoinText.FinalBlock(7, MessageSamples.hash("final"));
    static final JoinText TEXT = new JoinText(
            new Endpoint("2001:db8::7", 7400),
            MemberLineFuzz.KEY,
            GENESIS.networkHash(),
            Optional.of("office"),
            Optional.of(BLOCK));

    private InvitationFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.bounded(input, () -> decode(input).ifPresent(InvitationFuzz::join));
    }

    private static Optional<Message> decode(byte[] input) {
        try {
            return Optional.of(MessageCodec.decode(input)).filter(Message.Invitation.class::isInstance);
        } catch (MalformedException _) {
            return Optional.empty();
        }
    }

    private static void join(Message invitation) {
        try {
            JoinedNetwork joined = JoinedNetwork.fetch(
                    TEXT,
                    request -> request instanceof Message.GetGenesisPage(int number)
                            ? new Message.GenesisPage(ByteBuffer.wrap(GenesisEncoding.page(GENESIS, number)))
                            : invitation);
            assertThat(joined.anchor().map(TrustedBlock::hash)).contains(BLOCK.hash());
        } catch (MaintenanceException e) {
            assertThat(e.code()).isIn(ResultCode.WRONG_ANSWER, ResultCode.OTHER_HISTORY);
        }
    }

    static List<byte[]> seeds() {
        BlockHeader block0 = GENESIS.block0().header();
        ByteBuffer members = ByteBuffer.wrap(MemberLineFuzz.seeds().getFirst());
        return Stream.of(
                        new Message.Invitation(block0, BLOCK.hash(), 0, ByteBuffer.allocate(0), Optional.of(members)),
                        new Message.Invitation(block0, BlockHash.ZERO, 9, ByteBuffer.allocate(400), Optional.empty()))
                .map(MessageCodec::encode)
                .toList();
    }
}
