package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.verdict.Rejection;
import java.util.OptionalLong;

/** A link that delegates to another link. Subclasses override a part of its behaviour. */
public abstract class ForwardingLink implements PeerLink {

    /** The link that does the work. */
    protected final PeerLink link;

    protected ForwardingLink(PeerLink link) {
        this.link = link;
    }

    @Override
    public PeerInfo info() {
        return link.info();
    }

    @Override
    public boolean send(Message message) {
        return link.send(message);
    }

    @Override
    public long queuedBytes() {
        return link.queuedBytes();
    }

    @Override
    public boolean hasRoomForAnswers() {
        return link.hasRoomForAnswers();
    }

    @Override
    public boolean isPaused() {
        return link.isPaused();
    }

    @Override
    public long millisSinceDelivery() {
        return link.millisSinceDelivery();
    }

    @Override
    public boolean isAlive() {
        return link.isAlive();
    }

    @Override
    public OptionalLong clockAheadMillis() {
        return link.clockAheadMillis();
    }

    @Override
    public void disconnect(Rejection rejection) {
        link.disconnect(rejection);
    }

    @Override
    public void penalise(int points, Rejection rejection) {
        link.penalise(points, rejection);
    }
}
