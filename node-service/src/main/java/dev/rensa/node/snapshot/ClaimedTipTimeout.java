package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Chain;
import java.time.InstantSource;

/**
 * Limits how long a joining node waits for headers that peers only claim to have. Claims are free, and a distrusted
 * peer can return with a new key, so claims must not block the join for ever. They cannot hide an honest peer, because
 * all peers are asked at once. Writer thread only.
 */
final class ClaimedTipTimeout {

    /** How long unproven claims are waited for. */
    static final long TIMEOUT_MILLIS = 60_000;

    /** The timeout restarts when the best header's time has advanced by this much. Only a download is that fast. */
    static final long PROGRESS_MILLIS = 10 * TIMEOUT_MILLIS;

    private final Chain chain;
    private final PeerTips tips;
    private final InstantSource clock;

    /** When the timeout started, and the time of the best header then. */
    private long sinceMillis = Long.MAX_VALUE;

    private long headerMillis;

    ClaimedTipTimeout(Chain chain, PeerTips tips, InstantSource clock) {
        this.chain = chain;
        this.tips = tips;
        this.clock = clock;
    }

    /** Whether the best header is stored, as far as peers have shown. To be called every few seconds. */
    boolean isBestHeaderHere() {
        // The search for a trusted block stores no headers, however well it goes.
        if (chain.bestHeader().height() < chain.trustedHeight()) {
            return false;
        }
        if (tips.areKnown()) {
            sinceMillis = Long.MAX_VALUE;
            return true;
        }
        long now = clock.millis();
        long reached = chain.bestHeader().header().timestampMillis();
        if (sinceMillis == Long.MAX_VALUE || reached - headerMillis >= PROGRESS_MILLIS) {
            sinceMillis = now;
            headerMillis = reached;
        }
        // A mined branch moves the best header only when it overtakes, which may be at the end of a long download.
        long endMillis = sinceMillis + TIMEOUT_MILLIS;
        return now > endMillis && !tips.isDownloadingSince(endMillis);
    }
}
