package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.store.packed.PackedTransfers;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.UsedAssets;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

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
        return database.inSnapshot(sql -> {
            PackedTransfers packed = new PackedTransfers(sql, database.dialect());
            NavigableMap<String, List<String>> assets = new TreeMap<>(Comparator.reverseOrder());
            sql.forEach(
                    "SELECT DISTINCT transfer_id, asset FROM transfer_operation WHERE transfer_id IN (SELECT id FROM transfer"
                            + " WHERE network = ? AND wallet_id = ? AND kind = ? ORDER BY id DESC LIMIT ?)",
                    row -> assets.computeIfAbsent(row.getString(1), _ -> new ArrayList<>())
                            .add(row.getString(2)),
                    network.toHex(),
                    wallet.value(),
                    Transfer.ASSETS,
                    MAX_TRANSFERS);
            Set<Long> seen = new HashSet<>();
            for (PackedTransfers.AssetUse use : packed.assetUses(network.toHex(), wallet.value(), MAX_TRANSFERS)) {
                assets.put(use.entry().id(), seen.add(use.asset()) ? List.of(packed.assetOf(use)) : List.of());
            }
            return assets.values().stream()
                    .limit(MAX_TRANSFERS)
                    .flatMap(List::stream)
                    .distinct()
                    .limit(limit)
                    .map(AssetId::fromHex)
                    .toList();
        });
    }
}
