package dev.rensa.node.gossip;

import dev.rensa.node.peer.message.NodeKey;

/** One peer's share of the transactions that are wanted, requested or being checked. Writer thread only. */
final class Announcer {

    private final NodeKey key;

    /** Wanted transactions that this peer announced and that were not requested because of a limit. */
    final ShortIdQueue unasked = new ShortIdQueue(WantedTransactions.MAX_WANTED_PER_PEER);

    /** Entries among the wanted that name this peer. */
    int wanted;

    /** Transactions requested from this peer and not delivered. */
    int asked;

    /** Transactions from this peer that are being checked. */
    int checking;

    /** The limit on this peer's requested and unchecked transactions together. It adapts to what the peer delivers. */
    int quota = WantedTransactions.MAX_QUOTA;

    /** Since when the peer has been silent with an open request; 0 if none is open. */
    private long silentSinceMillis;

    Announcer(NodeKey key) {
        this.key = key;
    }

    NodeKey key() {
        return key;
    }

    boolean hasRoom(int askedOfAll) {
        int busy = asked + checking;
        return busy < quota
                && (askedOfAll < WantedTransactions.MAX_ASKED || busy < WantedTransactions.GUARANTEED_ASKED_PER_PEER);
    }

    /** Records that a request was sent. */
    void requestSent(long nowMillis) {
        if (silentSinceMillis == 0) {
            silentSinceMillis = nowMillis;
        }
    }

    /**
     * Resets the silence timer, because the peer responded or reading was paused. A new or still open request restarts
     * it.
     */
    void heard() {
        silentSinceMillis = 0;
    }

    void delivered() {
        quota = Math.min(WantedTransactions.MAX_QUOTA, quota + 2);
    }

    void missedADeadline(long nowMillis) {
        if (silentSinceMillis == 0) {
            silentSinceMillis = nowMillis;
        }
        quota = Math.max(WantedTransactions.MIN_QUOTA, quota / 2);
    }

    /** Whether the peer has been silent for too long. Returns true only once. */
    boolean isSilent(long nowMillis) {
        boolean silent = silentSinceMillis != 0 && nowMillis - silentSinceMillis >= WantedTransactions.SILENCE_MILLIS;
        if (silent) {
            silentSinceMillis = 0;
        }
        return silent;
    }
}
