package dev.rensa.node.peer.message;

import dev.rensa.node.fuzz.FuzzCheck;

/** Payloads of every type that peers may send after the handshake. */
public final class MessageFuzz {
    private MessageFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.roundTrip(input, MessageCodec::decode, MessageCodec::encode);
    }
}
