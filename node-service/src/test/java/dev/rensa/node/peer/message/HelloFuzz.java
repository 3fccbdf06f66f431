package dev.rensa.node.peer.message;

import dev.rensa.node.fuzz.FuzzCheck;

/** Untrusted hello messages. */
public final class HelloFuzz {
    private HelloFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        FuzzCheck.roundTrip(input, Hello::decode, Hello::toBytes);
    }
}
