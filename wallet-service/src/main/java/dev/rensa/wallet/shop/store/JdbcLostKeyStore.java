package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.shop.lostkey.LostKeyRecovery;
import dev.rensa.wallet.shop.lostkey.LostKeyStore;
import dev.rensa.wallet.store.DueRows;
import dev.rensa.wallet.transfer.Transfer;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lost-key recoveries in one table. */
@Singleton
public final class JdbcLostKeyStore implements LostKeyStore {

    private static final String COLUMNS = "id, network, wallet_id, asset, holder, recipient, actor, due_at";
    private static final String SELECT = "SELECT " + COLUMNS + ", reason_code, reason FROM recovery";

    private final Database database;

    public JdbcLostKeyStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean add(LostKeyRecovery recovery, long dueAtMillis) {
        int added = database.update(
                Sql.insert("recovery", COLUMNS) + " ON CONFLICT DO NOTHING",
                recovery.id(),
                recovery.network().toHex(),
                recovery.wallet().value(),
                recovery.asset().toHex(),
                recovery.holder().toHex(),
                recovery.recipient().toHex(),
                recovery.actor(),
                dueAtMillis);
        return added == 1;
    }

    @Override
    public Optional<LostKeyRecovery> find(String id) {
        return database.first(SELECT + " WHERE id = ?", JdbcLostKeyStore::read, id);
    }

    @Override
    public Optional<LostKeyRecovery> findOpen(BlockHash network, AssetId asset, PublicKey holder) {
        return database.first(
                SELECT + " WHERE due_at IS NOT NULL AND network = ? AND asset = ? AND holder = ?",
                JdbcLostKeyStore::read,
                network.toHex(),
                asset.toHex(),
                holder.toHex());
    }

    @Override
    public void end(String id, Transfer.@Nullable Reason failure) {
        database.update(
                "UPDATE recovery SET due_at = NULL, reason_code = ?, reason = ? WHERE id = ? AND due_at IS NOT NULL",
                failure == null ? null : failure.code(),
                failure == null ? null : failure.detail(),
                id);
    }

    @Override
    public List<String> claimDue(long nowMillis, long untilMillis) {
        return DueRows.claim(database, "recovery", nowMillis, untilMillis);
    }

    private static LostKeyRecovery read(ResultSet row) throws SQLException {
        String code = row.getString("reason_code");
        return new LostKeyRecovery(
                row.getString("id"),
                BlockHash.fromHex(row.getString("network")),
                new WalletId(row.getString("wallet_id")),
                AssetId.fromHex(row.getString("asset")),
                PublicKey.fromHex(row.getString("holder")),
                PublicKey.fromHex(row.getString("recipient")),
                row.getString("actor"),
                Sql.nullableLong(row, "due_at") != null,
                code == null ? null : new Transfer.Reason(code, row.getString("reason")));
    }
}
