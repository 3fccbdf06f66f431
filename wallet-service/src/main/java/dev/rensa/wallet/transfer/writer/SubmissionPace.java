package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.transfer.RequestLoad;
import java.time.Duration;

/**
 * Decides how long signed transfers wait for others. A submission and its block cost nodes, wallet and database more than
 * several transfers do. The transfers of a single client are sent at once.
 *
 * <p>Example: eight clients each wait for {@code final}, and then pay again.
 *
 * <ol>
 *   <li>A block makes their eight transfers final, and the next eight requests arrive within a few milliseconds.
 *   <li>The first new transfer waits until there are eight again, because the last submission had eight.
 *   <li>All eight share one submission and one block. Without the wait they would need two or three blocks.
 * </ol>
 */
final class SubmissionPace {

    /** The time between two submissions under a steady stream of 500 transfers per second or more. */
    private static final Duration USUAL = Duration.ofMillis(25);

    /** The least time after a submission, for each of its transfers. A client needs longer to return. */
    private static final Duration PER_TRANSFER = Duration.ofMillis(2);

    /** How long a transfer waits for the other clients of the last submission. */
    private static final Duration RETURNING = Duration.ofMillis(15);

    private static final Duration BETWEEN_COUNTS = Duration.ofMillis(1);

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
     * @param waited how long the oldest of the transfers has waited
     */
    Duration pause(int transfers, int lastTransfers, Duration sinceLast, Duration waited) {
        Duration interval = Duration.ofMillis(Math.min(USUAL.toMillis(), lastTransfers * PER_TRANSFER.toMillis()));
        if (transfers < Node.MAX_BATCH && sinceLast.compareTo(interval) < 0) {
            return interval.minus(sinceLast);
        }
        if (transfers >= WORTH_A_BLOCK) {
            return Duration.ZERO;
        }
        if (transfers < lastTransfers && waited.compareTo(RETURNING) < 0) {
            return BETWEEN_COUNTS;
        }
        return load.isCrowded() && sinceLast.compareTo(CROWDED) < 0 ? BETWEEN_LOOKS : Duration.ZERO;
    }
}
