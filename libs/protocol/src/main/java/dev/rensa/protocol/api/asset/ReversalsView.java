package dev.rensa.protocol.api.asset;

import java.util.List;

/**
 * The refunds and revocations in blocks that name one sale.
 *
 * @param sale id of the sale's transaction
 * @param transactions those that have such operations, the oldest first
 * @param complete whether these are all. A node that began with a snapshot lacks earlier ones, and the list is limited
 * @param issuer address of the present issuer
 * @param nextNonce nonce of its next transaction. The sums include all its transactions with lower nonces
 * @param height of the block that this was read at
 */
public record ReversalsView(
        String asset,
        String sale,
        long refunded,
        long revoked,
        List<ReversalView> transactions,
        boolean complete,
        String issuer,
        long nextNonce,
        long height) {

    /** What one transaction undid of the sale. */
    public record ReversalView(String transaction, long height, long refunded, long revoked) {}
}
