package dev.rensa.node.peer.message;

import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream of bytes into payloads: {@code u32 length | payload}, where the payload's first byte is its type. A
 * length beyond its type's limit is refused as soon as it can be read, and memory is allocated as bytes arrive, never
 * based on a declared length.
 *
 * <p>Not thread-safe: it belongs to its connection's event loop.
 */
public final class FrameBuffer {

    /** Length and type. */
    static final int HEAD_BYTES = Integer.BYTES + FrameType.TYPE_BYTES;

    /** A payload's first allocation; it doubles with what has arrived. */
    private static final int FIRST_ALLOCATION = 16 * 1024;

    private final FrameGate gate;

    private byte[] chunk = {};
    private int chunkPosition;

    private final byte[] head = new byte[HEAD_BYTES];
    private int headLength;

    private byte @Nullable [] payload;
    private int payloadLength;
    private int declaredLength;
    private boolean handshakeOnly = true;

    public FrameBuffer(FrameGate gate) {
        this.gate = gate;
    }

    /** Allows all frame types. Until then, large frames are rejected. */
    public void endHandshake() {
        handshakeOnly = false;
    }

    /** Bytes that have arrived of the payload in progress; 0 between two. */
    public int arrivedBytes() {
        return payload == null ? 0 : payloadLength;
    }

    /** Whether received bytes are still waiting to be split into frames. */
    boolean hasBufferedBytes() {
        return chunkPosition < chunk.length;
    }

    /** Takes the next bytes of the stream and their ownership. */
    public void append(byte[] bytes) {
        if (!hasBufferedBytes()) {
            chunk = bytes;
        } else {
            int left = chunk.length - chunkPosition;
            byte[] joined = Arrays.copyOfRange(chunk, chunkPosition, chunkPosition + left + bytes.length);
            System.arraycopy(bytes, 0, joined, left, bytes.length);
            chunk = joined;
        }
        chunkPosition = 0;
    }

    /**
     * The next whole payload, null when more bytes must come first or the gate is shut.
     *
     * @throws MalformedException if the stream contains an invalid frame, after which nothing more can be read from it
     */
    public byte @Nullable [] next() {
        if (payload == null) {
            fillHead();
            if (headLength < HEAD_BYTES || !gate.begin(headType(), declaredLength)) {
                return null;
            }
            byte[] started = new byte[Math.min(declaredLength, FIRST_ALLOCATION)];
            started[0] = head[Integer.BYTES];
            payload = started;
            payloadLength = FrameType.TYPE_BYTES;
        }
        byte[] filled = fill(payload);
        payload = filled;
        if (payloadLength < declaredLength) {
            return null;
        }
        payload = null;
        headLength = 0;
        return filled;
    }

    private void fillHead() {
        while (headLength < HEAD_BYTES && hasBufferedBytes()) {
            head[headLength++] = chunk[chunkPosition++];
            if (headLength == Integer.BYTES) {
                declaredLength = readLength();
            }
            if (headLength == HEAD_BYTES) {
                checkType();
            }
        }
    }

    private int readLength() {
        int length = ((head[0] & 0xff) << 24) | ((head[1] & 0xff) << 16) | ((head[2] & 0xff) << 8) | (head[3] & 0xff);
        // P-1: the length is checked before anything after it is read.
        if (length < FrameType.TYPE_BYTES || length > MessageLimits.MAX_FRAME_BYTES) {
            throw new MalformedException(
                    length == 0 ? RejectionReason.MALFORMED : RejectionReason.SIZE_LIMIT,
                    "a frame declares " + Integer.toUnsignedString(length) + " bytes; 1 to "
                            + MessageLimits.MAX_FRAME_BYTES + " are allowed");
        }
        return length;
    }

    private void checkType() {
        FrameType type = headType();
        // P-3: only the messages of the handshake may come before its end.
        if (handshakeOnly && !type.isHandshake() && type != FrameType.GOODBYE) {
            throw new MalformedException(
                    RejectionReason.UNEXPECTED_MESSAGE, type + " arrived before the handshake ended");
        }
        // P-2: each type has its own limit.
        type.requireLength(declaredLength);
    }

    private FrameType headType() {
        return FrameType.ofNumber(head[Integer.BYTES] & 0xff);
    }

    /**
     * Copies the received part of the payload and returns its array. The array has the exact length once the payload is
     * complete.
     */
    private byte[] fill(byte[] target) {
        int take = Math.min(declaredLength - payloadLength, chunk.length - chunkPosition);
        byte[] grown = target;
        if (payloadLength + take > target.length) {
            grown = Arrays.copyOf(target, grownLength(payloadLength + take, target.length));
        }
        System.arraycopy(chunk, chunkPosition, grown, payloadLength, take);
        chunkPosition += take;
        payloadLength += take;
        return grown;
    }

    private int grownLength(int needed, int present) {
        return Math.min(declaredLength, Math.max(needed, 2 * present));
    }
}
