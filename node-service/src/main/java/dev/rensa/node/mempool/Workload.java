package dev.rensa.node.mempool;

import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;

/**
 * The work of applying transactions, in units of about one transfer. Size is no measure of it, because a short
 * {@code certify} reads about 80 entries.
 */
final class Workload {

    /** The most that a leader spends on one block, failed transactions included: about 25,000 issues. */
    static final int OF_A_BLOCK = 50_000;

    /** Under a cap an issue sums the calendar too, but all issues of an asset read the same entries. */
    private static final int ISSUE = 2;

    private static final int CERTIFY = 20;

    private Workload() {}

    static int of(Transaction transaction) {
        int units = 1;
        if (transaction instanceof AssetTransaction assets) {
            for (AssetOperation operation : assets.operations()) {
                units += switch (operation) {
                    case AssetOperation.Certify _ -> CERTIFY;
                    case AssetOperation.Issue _ -> ISSUE;
                    default -> 1;
                };
            }
        }
        return units;
    }
}
