package dev.rensa.node.lab;

import dev.rensa.protocol.api.LinkFaultRequest;

/**
 * A fault of the link to one node. The link is either cut, or outgoing messages are delayed, dropped or both. Delay and
 * loss do not affect incoming messages.
 *
 * @param cut whether the link is closed and new ones are refused in both directions
 * @param delayMillis delay of each message, 0 to {@link #MAX_DELAY_MILLIS}
 * @param jitterMillis maximum additional random delay per message, 0 to {@link #MAX_DELAY_MILLIS}; messages keep their
 *     order
 * @param lossPercent percentage of messages that are dropped, 0 to 100
 * @param seed for the random decisions
 */
public record LinkFault(boolean cut, int delayMillis, int jitterMillis, int lossPercent, long seed) {

    /** Even twice this delay is below the timeout for silent peers. */
    public static final int MAX_DELAY_MILLIS = LinkFaultRequest.MAX_DELAY_MILLIS;

    public static final int MAX_LOSS_PERCENT = 100;

    /** No fault. */
    static final LinkFault NONE = new LinkFault(false, 0, 0, 0, 0);

    /**
     * Checks the bounds.
     *
     * @throws IllegalArgumentException if one is exceeded
     */
    public LinkFault {
        if (delayMillis < 0
                || delayMillis > MAX_DELAY_MILLIS
                || jitterMillis < 0
                || jitterMillis > MAX_DELAY_MILLIS
                || lossPercent < 0
                || lossPercent > MAX_LOSS_PERCENT) {
            throw new IllegalArgumentException("a fault is out of range: delay " + delayMillis + " ms, jitter "
                    + jitterMillis + " ms, loss " + lossPercent + " %");
        }
    }

    /** Whether it does nothing. */
    public boolean isNone() {
        return !cut && lossPercent == 0 && !delays();
    }

    boolean delays() {
        return delayMillis > 0 || jitterMillis > 0;
    }
}
