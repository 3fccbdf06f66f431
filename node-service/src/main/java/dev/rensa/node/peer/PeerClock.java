package dev.rensa.node.peer;

import java.util.OptionalLong;

/**
 * The offset of a peer's clock from this node's. Each ping carries its sender's time in the token (P-20). A peer
 * without this feature just echoes the token. Of the last two pings, the one that shows the later time is used, because
 * network delay can only make a clock look late. Belongs to the connection's event loop; {@link #aheadMillis} may be
 * read elsewhere.
 */
final class PeerClock {

    /** The highest 16 bits of a token that carries a time; those of a counter are 0. */
    private static final long MARK = 0x524eL << 48;

    private static final long TIME_BITS = (1L << 48) - 1;

    private volatile OptionalLong ahead = OptionalLong.empty();
    private OptionalLong last = OptionalLong.empty();

    /** The token of a ping that is sent now, as this node's clock has it. */
    static long token(long nowMillis) {
        return MARK | (nowMillis & TIME_BITS);
    }

    /** Takes the token of a ping that has just arrived. */
    void heard(long token, long nowMillis) {
        if ((token & ~TIME_BITS) != MARK) {
            return;
        }
        long now = (token & TIME_BITS) - nowMillis;
        ahead = OptionalLong.of(Math.max(now, last.orElse(now)));
        last = OptionalLong.of(now);
    }

    /**
     * Milliseconds by which the peer's clock is ahead of this node's, negative if it is late; empty if it sends no
     * time.
     */
    OptionalLong aheadMillis() {
        return ahead;
    }
}
