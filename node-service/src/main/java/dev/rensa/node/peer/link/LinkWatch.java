package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Message;

/**
 * P-30: finds out whether a link has died without a word. A node that receives bytes sends something back within a
 * second. So a sender hears of every link that moves, however long its message takes. Any thread may call {@link #sent}
 * and {@link #isDead}. The rest belongs to the thread of the connection.
 */
public final class LinkWatch {

    /** The longest time between two checks. */
    public static final int CHECK_MILLIS = 1_000;

    /** TCP repeats a lost packet about three times in this time. Two round trips are added. */
    public static final long DEAD_MILLIS = 5_000;

    /** The same while a long frame may be under way, because a new connection would begin it again. */
    private static final long DEAD_IN_TRANSFER_MILLIS = 20_000;

    /** A sender cannot see how far its frame has come. One of this length counts as under way for the time below. */
    private static final int LONG_BYTES = 64 << 10;

    private static final long TRANSFER_MILLIS = 60_000;

    /** A PONG is never answered, and this one matches no PING. */
    public static final Message SIGN_OF_LIFE = new Message.Pong(0);

    private volatile boolean isWaiting;
    private volatile boolean hasNewBytes;
    private volatile boolean hasNewFrame;
    private volatile boolean isDead;
    private long waitedMillis;
    private volatile long checkedMillis;
    private volatile long sendsUntilMillis = Long.MIN_VALUE;
    private boolean isInFrame;

    public LinkWatch(long nowMillis) {
        this.checkedMillis = nowMillis;
    }

    /** Call it before the frame leaves. */
    public void sent(FrameType type, int bytes) {
        if (bytes > LONG_BYTES) {
            sendsUntilMillis = checkedMillis + TRANSFER_MILLIS;
        }
        hasNewBytes = false;
        hasNewFrame = false;
        if (type != FrameType.PONG) {
            isWaiting = true;
        }
    }

    /** Bytes have come, or none could because reading is paused. */
    public void heard() {
        hasNewBytes = true;
        isInFrame = true;
        isWaiting = false;
        isDead = false;
        waitedMillis = 0;
    }

    /** The bytes have completed a frame. */
    public void received(FrameType type) {
        isInFrame = false;
        hasNewBytes = false;
        if (type != FrameType.PONG) {
            hasNewFrame = true;
        }
    }

    /** Counts the time since the last check. A pause of this process does not count against the peer. */
    public void check(long nowMillis, long roundTripMillis) {
        waitedMillis += isWaiting ? Math.min(nowMillis - checkedMillis, CHECK_MILLIS) : 0;
        checkedMillis = nowMillis;
        isDead = waitedMillis >= DEAD_MILLIS + 2 * roundTripMillis;
    }

    /** Whether the connection should send {@link #SIGN_OF_LIFE} now. */
    public boolean owesSignOfLife() {
        return hasNewBytes || hasNewFrame;
    }

    public boolean isDead() {
        return isDead;
    }

    /** Whether a new connection is better than waiting. */
    public boolean shouldClose() {
        boolean isInTransfer = isInFrame || checkedMillis < sendsUntilMillis;
        return isDead && (!isInTransfer || waitedMillis >= DEAD_IN_TRANSFER_MILLIS);
    }
}
