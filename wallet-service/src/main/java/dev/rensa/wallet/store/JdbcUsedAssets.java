package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.UsedAssets;
import jakarta.inject.Singleton;
import java.util.List;

/** Finds the assets of a wallet in the operations of its transfers. */
@Singleton
public final class JdbcUsedAssets implements UsedAssets {

    /** Limits the rows that one query reads. */
    private static final int MAX_TRANSFERS = 1_000;

    private final Database database;

    public JdbcUsedAssets(Database database) {
        this.database = database;
    }

    @Override
    public List<AssetId> of(BlockHash network, WalletId wallet, int limit) {
        return database.query(
                "SELECT asset FROM transfer_operation WHERE transfer_id IN (SELECT id FROM transfer"
                        + " WHERE network = ? AND wallet_id = ? AND kind = ? ORDER BY id DESC LIMIT ?)"
                        + " GROUP BY asset ORDER BY MAX(transfer_id) DESC LIMIT ?",
                row -> AssetId.fromHex(row.getString(1)),
                network.toHex(),
                wallet.value(),
                Transfer.ASSETS,
                MAX_TRANSFERS,
                limit);
    }
}
