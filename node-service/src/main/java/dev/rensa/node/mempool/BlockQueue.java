package dev.rensa.node.mempool;

import dev.rensa.protocol.transaction.CoinTransaction;

/**
 * The position of a pending transaction in the current mining order. It cannot rank higher than the cheapest earlier
 * transaction of its sender, which must be mined first.
 *
 * @param ahead transactions before it
 * @param bytesAhead their bytes
 * @param blocks the expected block at the current load, 1 for the next one
 * @param orMore whether there are more before it than were counted
 */
public record BlockQueue(int ahead, long bytesAhead, long blocks, boolean orMore) {

    /** Maximum number of transactions to scan, about one millisecond. It limits the cost of frequent requests. */
    static final int MAX_WALKED = 20_000;

    static BlockQueue of(PooledTransaction entry, Iterable<PooledTransaction> byFee, int blockBytes, int maxWalked) {
        PooledTransaction last = worstOfItsSender(entry);
        int ahead = 0;
        long bytes = 0;
        int walked = 0;
        boolean orMore = false;
        Selection.Demand demand = new Selection.Demand(1, blockBytes);
        for (PooledTransaction other : byFee) {
            if (other.compareTo(last) > 0) {
                break;
            }
            if (walked++ == maxWalked) {
                orMore = true;
                break;
            }
            boolean afterIt = other.queue() == entry.queue() && other.nonce() >= entry.nonce();
            if (!afterIt && other.isPending()) {
                ahead++;
                bytes += other.transaction().size();
                demand.add(other.transaction().size(), other.earlier());
            }
        }
        int size = entry.transaction().size();
        boolean fitsShare =
                !orMore && entry.earlier() == 0 && size <= Math.min(demand.roomBytes(), CoinTransaction.MAX_BYTES);
        return new BlockQueue(ahead, bytes, fitsShare ? 1 : 1 + (bytes + size - 1) / blockBytes, orMore);
    }

    private static PooledTransaction worstOfItsSender(PooledTransaction entry) {
        PooledTransaction worst = entry;
        for (PooledTransaction earlier : entry.queue().from(0)) {
            if (earlier.nonce() >= entry.nonce()) {
                break;
            }
            if (earlier.compareTo(worst) > 0) {
                worst = earlier;
            }
        }
        return worst;
    }
}
