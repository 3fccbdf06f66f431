package dev.rensa.wallet.policy;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A wallet's spending limits. Amounts are in mon and include fees. Null means no limit.
 *
 * @param maxTransfer limit per transfer
 * @param maxDay limit within any 24 hours
 * @param approvalAbove larger transfers need approval
 * @param recipients who may be paid; empty for anybody
 * @param assets the assets that a wallet with any limit may use
 */
public record Policy(
        @Nullable Long maxTransfer,
        @Nullable Long maxDay,
        @Nullable Long approvalAbove,
        Set<PublicKey> recipients,
        Map<AssetId, AssetLimits> assets) {

    /** Maximum number of recipients of a list: it is read for each transfer. */
    public static final int MAX_RECIPIENTS = 1000;

    /** Maximum number of assets, for the same reason. */
    public static final int MAX_ASSETS = 100;

    /** The policy that allows everything. */
    public static final Policy NONE = new Policy(null, null, null, Set.of(), Map.of());

    public Policy {
        recipients = Set.copyOf(recipients);
        assets = Map.copyOf(assets);
    }

    public Policy withRecipients(Set<PublicKey> allowed) {
        return new Policy(maxTransfer, maxDay, approvalAbove, allowed, assets);
    }

    public Policy withAssets(List<AssetLimits> entries) {
        Map<AssetId, AssetLimits> byId = entries.stream()
                .collect(Collectors.toMap(each -> each.definition().id(), Function.identity()));
        return new Policy(maxTransfer, maxDay, approvalAbove, recipients, byId);
    }

    /** Whether it has any limit, recipient or asset. The wallet then refuses assets without an entry. */
    public boolean isLimited() {
        return !equals(NONE);
    }

    public boolean hasDailyLimit() {
        return maxDay != null || assets.values().stream().anyMatch(each -> each.maxDay() != null);
    }

    /** Whether a payment waits for approval. */
    public boolean needsApproval(Spending payment) {
        for (AssetSpending asset : payment.assets()) {
            AssetLimits limits = assets.get(asset.definition().id());
            if (limits != null && limits.needsApproval(asset)) {
                return true;
            }
        }
        return approvalAbove != null && payment.cost() > approvalAbove;
    }
}
