package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.UsedAssets;
import jakarta.inject.Singleton;
import java.util.List;

/** Finds the assets of a wallet in the operations of its transfers. */
@Singleton
public final class JdbcUsedAssets implements UsedAssets {

    private final SentPayments sent;

    public JdbcUsedAssets(Database database) {
        this.sent = new SentPayments(database);
    }

    @Override
    public List<AssetId> of(BlockHash network, WalletId wallet, int limit) {
        return sent.usedAssets(network, wallet, limit);
    }
}
