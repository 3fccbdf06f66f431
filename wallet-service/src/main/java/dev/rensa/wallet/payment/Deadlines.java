package dev.rensa.wallet.payment;

import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.Order;
import java.time.Clock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines of requests that name none.
 *
 * @param validFor how long a request may wait on a quorum network
 * @param validBlocks null unless the operator has set it. It then applies to coins on every network
 */
public record Deadlines(Duration validFor, @Nullable Integer validBlocks, Clock clock) {

    /** About 80 minutes on the development network. */
    private static final int BLOCKS_WHERE_MINED = 1000;

    /**
     * The last valid height of a transfer of coins. A quorum network cannot pass it before the time is over. Only honest
     * leaders keep the spacing, and fewer than a third are malicious, so there can be half as many blocks again.
     */
    long lastHeight(Network network, long height) {
        if (validBlocks != null) {
            return height + validBlocks;
        }
        return height
                + (network.isQuorum()
                        ? Math.ceilDiv(3 * validFor.toMillis(), 2 * network.spacingMillis())
                        : BLOCKS_WHERE_MINED);
    }

    /** When the wallet gives up a transfer of coins that is requested now, unless only its height counts. */
    long expiresAtMillis(Network network) {
        return validBlocks == null && network.isQuorum() ? clock.millis() + validFor.toMillis() : Order.Coins.NO_EXPIRY;
    }

    /** The latest ledger time at which operations on assets that are requested now may be mined. */
    long lastLedgerTime(PlanningState now) {
        return now.timeMillis() + validFor.toMillis();
    }
}
