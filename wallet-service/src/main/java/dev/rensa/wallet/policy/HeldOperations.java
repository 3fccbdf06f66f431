package dev.rensa.wallet.policy;

import dev.rensa.wallet.asset.AssetOrder;

/**
 * The operations that wait for approval, with their assets, amounts and last days fixed.
 *
 * @param namesDeadline whether the requester gave the order's deadline. Otherwise it starts at the approval
 */
public record HeldOperations(AssetOrder order, boolean namesDeadline) {}
