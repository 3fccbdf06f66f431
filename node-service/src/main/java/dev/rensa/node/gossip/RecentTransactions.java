package dev.rensa.node.gossip;

/**
 * Ids of transactions received in the last few seconds. Peers either have older transactions or will not accept them.
 */
final class RecentTransactions {

    /** A transaction counts as new for one to two of these periods: several times what relaying takes. */
    static final long PERIOD_MILLIS = 2_000;

    /** Maximum number of ids that are remembered, a few seconds at any rate a chain can confirm; 1 MB. */
    static final int MAX_IDS = 65_536;

    private final RecentIds ids;
    private long turnedMillis;

    RecentTransactions(long secret) {
        this.ids = new RecentIds(MAX_IDS, secret);
    }

    void add(long id, long nowMillis) {
        turn(nowMillis);
        ids.add(id);
    }

    boolean contains(long id, long nowMillis) {
        turn(nowMillis);
        return ids.contains(id);
    }

    private void turn(long nowMillis) {
        long elapsedMillis = nowMillis - turnedMillis;
        if (elapsedMillis >= PERIOD_MILLIS) {
            ids.forgetOlderHalf();
            if (elapsedMillis >= 2 * PERIOD_MILLIS) {
                ids.forgetOlderHalf();
            }
            turnedMillis = nowMillis;
        }
    }
}
