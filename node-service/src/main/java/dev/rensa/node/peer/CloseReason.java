package dev.rensa.node.peer;

import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Records whether a connection is closing, and why. The local reason takes precedence over the peer's. Thread-safe. */
final class CloseReason {

    private final AtomicBoolean begun = new AtomicBoolean();
    private volatile @Nullable Rejection ours;

    /** The peer's reason. It is decoded asynchronously, so it may be set after the connection has closed. */
    private volatile @Nullable Rejection theirs;

    /** Starts closing, unless that has already begun. */
    boolean begin(Rejection reason) {
        boolean first = begun.compareAndSet(false, true);
        if (first) {
            ours = reason;
        }
        return first;
    }

    /** The socket is closed, for whatever reason. */
    void closed() {
        begun.set(true);
    }

    boolean hasBegun() {
        return begun.get();
    }

    /** The peer said goodbye. */
    Rejection farewell(Message message) {
        Rejection said = message instanceof Message.Goodbye(RejectionReason reason)
                ? new Rejection(reason, "the peer said goodbye: " + reason.code())
                : new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "expected a goodbye");
        theirs = said;
        return said;
    }

    Rejection why() {
        Rejection own = ours;
        Rejection other = theirs;
        if (own != null) {
            return own;
        }
        return other != null
                ? other
                : new Rejection(RejectionReason.UNREACHABLE, "the peer closed the connection without a goodbye");
    }
}
