package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;

/** The default validity of assets. Every method throws {@code DatabaseException} when the storage fails. */
public interface ValidityStore {

    /** {@link Validity#FOREVER} if none was set. */
    Validity find(AssetId asset);

    void save(AssetId asset, Validity validity);
}
