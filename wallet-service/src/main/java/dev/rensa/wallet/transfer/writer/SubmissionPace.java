package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.transfer.RequestLoad;
import java.time.Duration;

/**
 * Decides how long signed transfers wait for others. A submission and its block cost nodes, wallet and database more than
 * several transfers do. The times count from the last submission, so a lone transfer is sent at once.
 */
final class SubmissionPace {

    /** A quarter of the 100 ms between the blocks of a new quorum network. */
    private static final Duration USUAL = Duration.ofMillis(25);

    /** Below 100 transfers per second a pause gathers few others, and makes many transfers miss a block. */
    private static final Duration PER_TRANSFER = Duration.ofMillis(10);

    /** The cores have other work while requests queue. The limit matters if those requests wait for a slow node. */
    private static final Duration CROWDED = Duration.ofMillis(500);

    /** Larger batches save little more, and the nodes would rest while the wallet fills them. */
    private static final int WORTH_A_BLOCK = 128;

    /** The end of a crowd is noticed within this time. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(5);

    private final RequestLoad load;

    SubmissionPace(RequestLoad load) {
        this.load = load;
    }

    /**
     * The time until the next decision; zero to submit now.
     *
     * @param lastTransfers the size of the last submission
     */
    Duration pause(int transfers, int lastTransfers, Duration sinceLast) {
        Duration interval = Duration.ofMillis(Math.min(USUAL.toMillis(), lastTransfers * PER_TRANSFER.toMillis()));
        if (transfers < Node.MAX_BATCH && sinceLast.compareTo(interval) < 0) {
            return interval.minus(sinceLast);
        }
        boolean awaitsMore = load.isCrowded() && transfers < WORTH_A_BLOCK && sinceLast.compareTo(CROWDED) < 0;
        return awaitsMore ? BETWEEN_LOOKS : Duration.ZERO;
    }
}
