package dev.rensa.explorer.index;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;

/**
 * An asset at the index's tip.
 *
 * @param height of the block that defined it; 0 if the genesis did
 * @param holders accounts with lots that have not expired
 */
public record IndexedAsset(AssetId id, AssetDefinition definition, long height, long holders) {

    /** The height of an asset that is older than the checkpoint at which the index has begun. */
    public static final long UNKNOWN_HEIGHT = -1;
}
