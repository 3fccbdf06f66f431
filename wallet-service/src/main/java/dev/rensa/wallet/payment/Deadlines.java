package dev.rensa.wallet.payment;

import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.Order;
import java.time.Clock;
import java.time.Duration;

/**
 * The deadlines of requests that name none.
 *
 * @param validFor how long a request may wait on a quorum network
 * @param validBlocks how many blocks a request may wait on a network that mines
 */
public record Deadlines(Duration validFor, int validBlocks, Clock clock) {

    /** About 80 minutes on the development network. */
    public static final int DEFAULT_BLOCKS = 1000;

    /** Far beyond any chain, and far below an overflow. */
    private static final long MAX_BLOCKS = 1L << 48;

    /**
     * The last valid height of a transfer of coins. A quorum network cannot pass it before the time is over. Only honest
     * leaders keep the spacing, and fewer than a third are malicious, so there can be half as many blocks again.
     */
    long lastHeight(Network network, long height) {

        return height
                + (network.isQuorum()
                        ? Math.ceilDiv(3 * validFor.toMillis(), 2 * network.spacingMillis())
                        : validBlocks);
    }

    /**
     * A last valid height that the chain does not pass before a time. Miners can be faster than their target, so it is at
     * least the default one.
     */
    long heightAfter(long timeMillis, Network network, long height) {
        long pairs = Math.ceilDiv(Math.max(0, timeMillis - clock.millis()), 2 * network.spacingMillis());
        return Math.max(lastHeight(network, height), height + 3 * Math.min(pairs, MAX_BLOCKS));
    }

    /** When the wallet gives up a transfer of coins that is requested now, unless only its height counts. */
    long expiresAtMillis(Network network) {
        return network.isQuorum() ? clock.millis() + validFor.toMillis() : Order.Coins.NO_EXPIRY;
    }

    /** The latest ledger time at which operations on assets that are requested now may be mined. */
    long lastLedgerTime(PlanningState now) {
        return now.timeMillis() + validFor.toMillis();
    }
}
