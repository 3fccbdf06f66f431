package dev.rensa.node.peer.message;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;

/**
 * A message as the payload of a frame: one byte for the type, then its canonical body
 * (docs/internals/protocol-peers.md). {@link FrameType} lists the types and their codecs.
 *
 * <p>Stateless and thread-safe.
 */
public final class MessageCodec {

    private MessageCodec() {}

    /**
     * The payload.
     *
     * @throws IllegalArgumentException if a list is longer than {@link MessageLimits} allows: the sender's own mistake
     */
    public static byte[] encode(Message message) {
        ByteWriter writer = new ByteWriter(expectedBytes(message));
        write(writer, message);
        return writer.toBytes();
    }

    /**
     * Reads a payload.
     *
     * @throws MalformedException if the type is unknown, belongs to the handshake, or the form is not canonical
     */
    public static Message decode(byte[] payload) {
        return ByteReader.decodeAll(payload, reader -> {
            FrameType type = FrameType.ofNumber(reader.readU8());
            type.requireLength(payload.length);
            return type.codec().read(reader);
        });
    }

    /** Appends type and body. */
    static void write(ByteWriter writer, Message message) {
        FrameType type = FrameType.of(message);
        writer.writeU8(type.number());
        type.codec().write(writer, message);
    }

    /** About how long the payload will be, so that the writer seldom grows; at least its length for the long ones. */
    public static int expectedBytes(Message message) {
        return FrameType.TYPE_BYTES
                + Integer.BYTES
                + FrameType.of(message).codec().sizeOf(message);
    }
}
