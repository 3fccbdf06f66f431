package dev.rensa.wallet.policy;

import dev.rensa.protocol.asset.AssetDefinition;
import org.jspecify.annotations.Nullable;

/**
 * What a wallet may do with one asset. Amounts are in its smallest unit. Null means no limit.
 *
 * @param definition kept here, so that a policy can be shown without a node and on another network
 * @param maxTransfer limit per request
 * @param maxDay limit within any 24 hours
 * @param approvalAbove larger requests need approval
 */
public record AssetLimits(
        AssetDefinition definition,
        @Nullable Long maxTransfer,
        @Nullable Long maxDay,
        @Nullable Long approvalAbove) {

    /** A new issuer can issue any amount, so handing over is above every threshold. */
    boolean needsApproval(AssetSpending spending) {
        return approvalAbove != null && (spending.handsOver() || spending.units() > approvalAbove);
    }
}
