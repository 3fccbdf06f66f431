package dev.rensa.node.mempool;

import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * The work of applying transactions, in units of about one transfer. Size is no measure of it, because a short
 * {@code certify} reads about 80 entries.
 */
final class Workload {

    /** The most that a leader spends on the transactions of one block: about 25,000 issues. */
    static final int OF_A_BLOCK = 50_000;

    /** Under a cap an issue or a refund sums the calendar too, but those of one asset read the same entries. */
    private static final int ISSUE = 2;

    private static final int CERTIFY = 20;

    private Workload() {}

    static int of(Transaction transaction) {
        return of(transaction, Integer.MAX_VALUE);
    }

    /** The work that an attempt took. The operations after a failing one never ran. */
    static int spent(Transaction transaction, Optional<Rejection> failure) {
        return failure.isEmpty()
                ? of(transaction)
                : of(transaction, failure.map(Rejection::operation).orElse(-1) + 1);
    }

    private static int of(Transaction transaction, int maxOperations) {
        int units = 1;
        if (transaction instanceof AssetTransaction assets) {
            List<AssetOperation> operations = assets.operations();
            for (int i = 0; i < Math.min(operations.size(), maxOperations); i++) {
                units += switch (operations.get(i)) {
                    case AssetOperation.Certify _ -> CERTIFY;
                    case AssetOperation.Issue _, AssetOperation.Refund _ -> ISSUE;
                    default -> 1;
                };
            }
        }
        return units;
    }
}
