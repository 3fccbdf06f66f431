package dev.rensa.node.peer.message;

import dev.rensa.node.peer.message.Message.AnnounceTip;
import dev.rensa.node.peer.message.Message.Bodies;
import dev.rensa.node.peer.message.Message.GetBodies;
import dev.rensa.node.peer.message.Message.GetHeaders;
import dev.rensa.node.peer.message.Message.Headers;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.util.List;

/** The bodies of the messages that carry tips, headers and whole blocks (docs/internals/protocol-peers.md §3). */
final class ChainMessages {

    /** A block hash, the length of the body and its count of transactions. */
    private static final int EMPTY_BODY_BYTES = BlockHash.LENGTH + 2 * Integer.BYTES;

    /** Maximum number of bytes of a body: a count and the transactions that any network may allow. */
    private static final int MAX_BODY_BYTES = Integer.BYTES + Block.MAX_TRANSACTION_BYTES;

    static final BodyCodec<AnnounceTip> TIP = new BodyCodec<>(
            AnnounceTip.class,
            (writer, tip) -> {
                tip.header().write(writer);
                writer.writeBytes(tip.work().toBytes());
            },
            reader ->
                    new AnnounceTip(BlockHeader.readAnyVersion(reader), Work.fromBytes(reader.readBytes(Work.LENGTH))),
            _ -> BlockHeader.BYTES + Work.LENGTH);

    static final BodyCodec<GetHeaders> HEADERS_REQUEST = new BodyCodec<>(
            GetHeaders.class,
            (writer, request) -> writeHashes(writer, MessageLimits.MAX_LOCATOR, request.locator()),
            reader -> new GetHeaders(readHashes(reader, MessageLimits.MAX_LOCATOR)),
            request -> request.locator().size() * BlockHash.LENGTH);

    static final BodyCodec<Headers> HEADERS = new BodyCodec<>(
            Headers.class,
            (writer, answer) -> writer.writeList(
                    BodyCodec.within(MessageLimits.MAX_HEADERS, answer.headers()), (w, header) -> header.write(w)),
            reader -> new Headers(
                    reader.readList(MessageLimits.MAX_HEADERS, BlockHeader.BYTES, BlockHeader::readAnyVersion)),
            answer -> answer.headers().size() * BlockHeader.BYTES);

    static final BodyCodec<GetBodies> BODIES_REQUEST = new BodyCodec<>(
            GetBodies.class,
            (writer, request) -> writeHashes(writer, MessageLimits.MAX_BODIES, request.hashes()),
            reader -> new GetBodies(readHashes(reader, MessageLimits.MAX_BODIES)),
            request -> request.hashes().size() * BlockHash.LENGTH);

    static final BodyCodec<Bodies> BODIES = new BodyCodec<>(
            Bodies.class,
            (writer, answer) -> writer.writeList(
                    BodyCodec.within(MessageLimits.MAX_BODIES, answer.bodies()), ChainMessages::writeBody),
            reader -> new Bodies(reader.readList(MessageLimits.MAX_BODIES, EMPTY_BODY_BYTES, ChainMessages::readBody)),
            answer -> answer.bodies().stream().mapToInt(MessageLimits::sizeOf).sum());

    private ChainMessages() {}

    private static void writeHashes(ByteWriter writer, int maximum, List<BlockHash> hashes) {
        writer.writeList(BodyCodec.within(maximum, hashes), ByteWriter::writeFixed);
    }

    private static List<BlockHash> readHashes(ByteReader reader, int maximum) {
        return reader.readList(maximum, BlockHash.LENGTH, r -> r.readFixed(BlockHash.LENGTH, BlockHash::of));
    }

    private static void writeBody(ByteWriter writer, EncodedBody body) {
        writer.writeFixed(body.block()).writeU31(body.size()).writeBytes(body.transactions());
    }

    private static EncodedBody readBody(ByteReader reader) {
        BlockHash block = reader.readFixed(BlockHash.LENGTH, BlockHash::of);
        int length = reader.readU31();
        if (length < Integer.BYTES || length > MAX_BODY_BYTES) {
            throw new MalformedException(
                    length < Integer.BYTES ? RejectionReason.MALFORMED : RejectionReason.SIZE_LIMIT,
                    "a body declares " + length + " bytes; 4 to " + MAX_BODY_BYTES + " are allowed");
        }
        return new EncodedBody(block, reader.readBytes(length));
    }
}
