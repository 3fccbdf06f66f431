package dev.rensa.node.gossip;

/**
 * A set of recent short ids that drops its older half when full. Two plain sets are cheaper than a linked list, and it
 * does not matter which old ids are dropped.
 */
final class RecentIds {

    private final int generationSize;
    private final long secret;
    private ShortIdSet young;
    private ShortIdSet old;

    /**
     * Starts empty.
     *
     * @param capacity maximum number of ids that are remembered; half as many are remembered for certain
     * @param secret from the node's source of randomness
     */
    RecentIds(int capacity, long secret) {
        this.generationSize = capacity / 2;
        this.secret = secret;
        this.young = new ShortIdSet(secret);
        this.old = new ShortIdSet(secret);
    }

    /** Remembers an id; false if it was remembered already. */
    boolean add(long id) {
        if (old.contains(id) || !young.add(id)) {
            return false;
        }
        if (young.size() >= generationSize) {
            forgetOlderHalf();
        }
        return true;
    }

    boolean contains(long id) {
        return young.contains(id) || old.contains(id);
    }

    void remove(long id) {
        young.remove(id);
        old.remove(id);
    }

    void clear() {
        young = new ShortIdSet(secret);
        old = new ShortIdSet(secret);
    }

    /** Forgets the ids that were added before the previous call. */
    void forgetOlderHalf() {
        old = young;
        young = new ShortIdSet(secret);
    }
}
