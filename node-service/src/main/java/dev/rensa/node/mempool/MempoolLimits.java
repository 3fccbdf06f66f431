package dev.rensa.node.mempool;

/**
 * The configurable limits of the mempool.
 *
 * @param maxBytes sum of the sizes of all transactions
 * @param maxPerSender transactions of one sender, pending and queued
 * @param maxNonceGap how far beyond the sender's next nonce a transaction may be
 * @param expiryMillis how long a transaction may wait before it is dropped
 */
public record MempoolLimits(long maxBytes, int maxPerSender, long maxNonceGap, long expiryMillis) {

    /** 64 MiB, 20,000 per sender, at most 20,000 ahead, three hours. */
    public static final MempoolLimits DEFAULT = new MempoolLimits(64L << 20, 20_000, 20_000, 3 * 60 * 60 * 1000L);

    /** The bytes of one sender for which fees decide in a full mempool. The largest transaction fits into them. */
    static final long FAIR_BYTES = 64 << 10;

    /** The share of all queued transactions. They may never be mined, and then pay nothing. */
    long maxQueuedBytes() {
        return maxBytes / 8;
    }

    /** By default, it holds as many coin transfers as {@link #maxNonceGap} permits. */
    long maxQueuedBytesPerSender() {
        return maxBytes / 16;
    }
}
