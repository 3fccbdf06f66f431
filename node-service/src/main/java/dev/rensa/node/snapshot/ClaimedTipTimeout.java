package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Chain;
import java.time.InstantSource;

/**
 * Limits how long a joining node waits for headers that peers only claim to have. Claims are free, and a distrusted
 * peer can return with a new key, so claims must not block the join for ever. False claims must not hide an honest peer
 * either: if a peer connected in time, its claim counts until it has been asked. Writer thread only.
 */
final class ClaimedTipTimeout {

    /** How long unproven claims are waited for. Peers that connect later are not waited for. */
    static final long TIMEOUT_MILLIS = 60_000;

    /**
     * The number of new headers on the best branch that restarts the timeout. Far fewer are mined during one timeout.
     */
    static final long PROGRESS_HEADERS = 500;

    private final Chain chain;
    private final PeerTips tips;
    private final InstantSource clock;

    /** When the timeout started, and the height of the best header at that time. */
    private long sinceMillis = Long.MAX_VALUE;

    private long sinceHeight;

    ClaimedTipTimeout(Chain chain, PeerTips tips, InstantSource clock) {
        this.chain = chain;
        this.tips = tips;
        this.clock = clock;
    }

    /** Whether the best header is stored, as far as peers have shown. To be called every few seconds. */
    boolean isBestHeaderHere() {
        if (tips.areKnown()) {
            sinceMillis = Long.MAX_VALUE;
            return true;
        }
        long now = clock.millis();
        long height = chain.bestHeader().height();
        if (sinceMillis == Long.MAX_VALUE || height - sinceHeight >= PROGRESS_HEADERS) {
            sinceMillis = now;
            sinceHeight = height;
        }
        long lastMillis = sinceMillis + TIMEOUT_MILLIS;
        return now > lastMillis && tips.haveHadTimeToRespond(lastMillis);
    }
}
