package dev.rensa.wallet.policy;

import dev.rensa.protocol.asset.AssetDefinition;

/**
 * What one request does with one asset.
 *
 * @param units the sum that it issues, transfers, redeems, reclaims, refunds, revokes, holds and pays as a price, capped at 2⁶³ − 1
 * @param handsOver whether it names a new issuer, or a guardian, who can name one
 */
public record AssetSpending(AssetDefinition definition, long units, boolean handsOver) {

    AssetSpending plus(AssetSpending other) {
        return new AssetSpending(definition, Spending.cappedSum(units, other.units), handsOver || other.handsOver);
    }
}
