package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;
import java.util.OptionalLong;

/** One connection to a peer. The writer thread controls it, but any thread may send a response on it. */
public interface PeerLink {

    /** The longest pause within a delivery: TCP needs this time to repeat a packet twice. */
    long DELIVERY_PAUSE_MILLIS = 2_000;

    PeerInfo info();

    /**
     * Queues a message. From any thread; messages of one thread keep their order.
     *
     * @return false if the connection is closed, or if its bounded queue is full; the message is dropped then, and what
     *     it carried must be found another way (announcements repeat, requests time out)
     */
    boolean send(Message message);

    /** Bytes that wait to be read by the peer. From any thread. */
    long queuedBytes();

    /** Whether the link can probably accept a response of any length. From any thread. */
    default boolean hasRoomForAnswers() {
        return true;
    }

    /** Whether reading from the peer is paused. Its silence is then meaningless. From any thread. */
    boolean isPaused();

    /** The time since a part of a long message last arrived; the greatest long if none has. From any thread. */
    default long millisSinceDelivery() {
        return Long.MAX_VALUE;
    }

    /** Whether long messages are arriving, so that an answer may only wait for the line. A peer can pretend that. */
    default boolean isDelivering() {
        return millisSinceDelivery() < DELIVERY_PAUSE_MILLIS;
    }

    /** False if no byte has come for some seconds after this node has sent something. From any thread. */
    default boolean isAlive() {
        return true;
    }

    /** Milliseconds by which the peer's clock is ahead of this node's; empty if that is not known. From any thread. */
    default OptionalLong clockAheadMillis() {
        return OptionalLong.empty();
    }

    /** Says goodbye with the reason and closes. Harmless when already closed. */
    void disconnect(Rejection rejection);

    /**
     * Adds to the peer's score of misbehaviour; at 100 it is disconnected and banned for a while.
     *
     * @param points 1 to 100
     */
    void penalise(int points, Rejection rejection);

    default NodeKey key() {
        return info().key();
    }
}
