package dev.rensa.wallet.transfer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far this process and the chain agree, as of the last round.
 *
 * @param heldTransfers transfers that get no nonce yet, because a forgotten transaction may pay them
 * @param missingBlocks blocks that the wallet has followed above the tip of the best node
 * @param last the latest disagreement that any replica recorded
 * @param stuck some of the transfers that have held up their accounts for too long
 */
public record Reconciliation(
        int heldTransfers, long missingBlocks, @Nullable DivergenceNotice last, List<TransferId> stuck) {

    public static final Reconciliation NONE = new Reconciliation(0, 0, null, List.of());
}
