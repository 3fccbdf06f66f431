package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;
import org.jspecify.annotations.Nullable;

/**
 * What a list shows: coins, one asset, or everything.
 *
 * @param asset the only asset, if there is one
 */
public record AssetChoice(
        boolean withCoins, boolean withAssets, @Nullable AssetId asset) {

    public static final AssetChoice COINS = new AssetChoice(true, false, null);
    public static final AssetChoice EVERYTHING = new AssetChoice(true, true, null);

    public static AssetChoice only(AssetId asset) {
        return new AssetChoice(false, true, asset);
    }

    public boolean includes(AssetId other) {
        return withAssets && (asset == null || asset.equals(other));
    }
}
