package dev.rensa.node.peer;

import dev.rensa.node.peer.message.FrameType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Counts the bytes sent to and received from all peers since the start, by message type. It counts whole frames with
 * their length prefixes, without TLS overhead. The message types limit the number of counters. Thread-safe.
 */
public final class Traffic {

    /** The labels of the counters: the names of the types in docs/internals/protocol-peers.md, in lower case. */
    private static final List<String> TYPES = Arrays.stream(FrameType.values())
            .map(type -> type.name().toLowerCase(Locale.ROOT))
            .toList();

    private final List<LongAdder> sent = adders();
    private final List<LongAdder> received = adders();
    private final LongAdder sentMessages = new LongAdder();

    private static List<LongAdder> adders() {
        return Stream.generate(LongAdder::new).limit(TYPES.size()).toList();
    }

    /** All types of messages. */
    public static List<String> types() {
        return TYPES;
    }

    public long sentBytes(String type) {
        return sent.get(TYPES.indexOf(type)).sum();
    }

    public long receivedBytes(String type) {
        return received.get(TYPES.indexOf(type)).sum();
    }

    /** The number of sent messages of all types. */
    public long sentMessages() {
        return sentMessages.sum();
    }

    /** Counts a frame that was written. */
    void sent(byte[] frame) {
        sentMessages.increment();
        add(sent, FrameType.ofNumber(frame[Integer.BYTES] & 0xff), frame.length);
    }

    /** Counts a frame that came whole. */
    void received(FrameType type, int payloadBytes) {
        add(received, type, Integer.BYTES + payloadBytes);
    }

    @SuppressWarnings("EnumOrdinal") // The place in the list of all types, which is the order of the enum.
    private static void add(List<LongAdder> sums, FrameType type, int bytes) {
        sums.get(type.ordinal()).add(bytes);
    }
}
