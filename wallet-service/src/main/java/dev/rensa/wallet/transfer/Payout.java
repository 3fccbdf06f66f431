package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.key.WalletId;
import org.jspecify.annotations.Nullable;

/**
 * Many transfers that were accepted as one, or not at all.
 *
 * @param lines how many, 1 to {@link #MAX_LINES}
 * @param total mon of all amounts and fees together
 * @param formerChain whether its network was reset since: the current chain does not hold what was paid by it
 * @param asset null for coins
 */
public record Payout(
        TransferId id,
        BlockHash network,
        WalletId wallet,
        String idempotencyKey,
        String requestHash,
        long createdAtMillis,
        int lines,
        long total,
        boolean formerChain,
        @Nullable PayoutAsset asset) {

    /** Maximum number of lines. A modest disk commits them in one or two seconds. */
    public static final int MAX_LINES = 10_000;
}
