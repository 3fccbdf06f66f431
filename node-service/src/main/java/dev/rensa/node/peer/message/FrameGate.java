package dev.rensa.node.peer.message;

import dev.rensa.protocol.codec.MalformedException;

/** Decides after each frame header whether to read the frame, before memory is allocated for it. */
@FunctionalInterface
public interface FrameGate {

    /**
     * Whether the frame may be read now.
     *
     * @param length of the payload, its type included
     * @return false to leave the frame unread; the gate is checked again at the next attempt to read a frame
     * @throws MalformedException if the frame is not allowed
     */
    boolean begin(FrameType type, int length);
}
