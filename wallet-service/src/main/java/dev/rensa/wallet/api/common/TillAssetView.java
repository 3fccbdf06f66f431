package dev.rensa.wallet.api.common;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.wallet.access.Till;

/** An asset of a till, with the daily limits as quantities. */
public record TillAssetView(
        String asset,
        String symbol,
        String name,
        int decimals,
        String maxCharge,
        String maxEarn,
        boolean controllable) {

    public static TillAssetView of(Till.Allowance allowance) {
        AssetDefinition asset = allowance.definition();
        return new TillAssetView(
                asset.id().toHex(),
                asset.symbol(),
                asset.name(),
                asset.decimals(),
                asset.toQuantity(allowance.maxCharge()),
                asset.toQuantity(allowance.maxEarn()),
                asset.is(AssetFlag.CONTROLLABLE));
    }
}
