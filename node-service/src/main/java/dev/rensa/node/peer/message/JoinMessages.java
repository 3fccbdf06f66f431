package dev.rensa.node.peer.message;

import static dev.rensa.node.peer.message.StateMessages.readSized;
import static dev.rensa.node.peer.message.StateMessages.writeSized;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The bodies of the messages for a node that knows only a join text (docs/internals/protocol-peers.md §10). */
final class JoinMessages {

    private static final int EMPTY_INVITATION_BYTES =
            BlockHeader.BYTES + BlockHash.LENGTH + Long.BYTES + Integer.BYTES + 1 + Integer.BYTES;

    static final BodyCodec<Message.GetInvitation> INVITATION_REQUEST = new BodyCodec<>(
            Message.GetInvitation.class,
            (writer, request) -> writer.writeU63(request.height()),
            reader -> new Message.GetInvitation(reader.readU63()),
            _ -> Long.BYTES);

    static final BodyCodec<Message.Invitation> INVITATION =
            new BodyCodec<>(Message.Invitation.class, JoinMessages::write, JoinMessages::read, JoinMessages::size);

    static final BodyCodec<Message.GetGenesisPage> PAGE_REQUEST = new BodyCodec<>(
            Message.GetGenesisPage.class,
            (writer, request) -> writer.writeU16(request.number()),
            reader -> new Message.GetGenesisPage(reader.readU16()),
            _ -> Short.BYTES);

    static final BodyCodec<Message.GenesisPage> PAGE = new BodyCodec<>(
            Message.GenesisPage.class,
            (writer, answer) -> writeSized(writer, answer.page()),
            reader -> new Message.GenesisPage(readSized(reader)),
            answer -> Integer.BYTES + answer.page().remaining());

    private JoinMessages() {}

    private static void write(ByteWriter writer, Message.Invitation invitation) {
        invitation.block0().write(writer);
        writer.writeFixed(invitation.atHeight()).writeU63(invitation.restoreSlot());
        writeSized(writer, invitation.proof());
        writer.writeFlag(invitation.members().isPresent());
        invitation.members().ifPresent(text -> writeSized(writer, text));
    }

    private static Message.Invitation read(ByteReader reader) {
        return new Message.Invitation(
                BlockHeader.readAnyVersion(reader),
                reader.readFixed(BlockHash.LENGTH, BlockHash::of),
                reader.readU63(),
                readSized(reader),
                reader.readFlag() ? Optional.of(readSized(reader)) : Optional.empty());
    }

    private static int size(Message.Invitation invitation) {
        return EMPTY_INVITATION_BYTES
                + invitation.proof().remaining()
                + invitation.members().map(ByteBuffer::remaining).orElse(0);
    }
}
