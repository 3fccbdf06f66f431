package dev.rensa.wallet.listing;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.key.WalletId;
import java.util.List;

/** The assets that a wallet's own requests name. No stranger can add one. */
public interface UsedAssets {

    /** Up to {@code limit} assets of the wallet's latest requests, the last used first. */
    List<AssetId> of(BlockHash network, WalletId wallet, int limit);
}
