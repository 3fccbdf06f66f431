package dev.rensa.node.peer;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageCodec;
import dev.rensa.protocol.codec.MalformedException;

/** Converts between messages and frame payloads, for tests in other packages. */
public final class WireMessages {
    private WireMessages() {}

    /**
     * Reads a payload: the number of the type and a body.
     *
     * @throws MalformedException as a connection meets it
     */
    public static Message decode(byte[] payload) {
        return MessageCodec.decode(payload);
    }

    public static byte[] encode(Message message) {
        return MessageCodec.encode(message);
    }
}
