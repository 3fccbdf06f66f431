package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.store.record.AssetColumns;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutAsset;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Payouts and their lines in two tables. */
@Singleton
public final class JdbcPayoutStore implements PayoutStore {

    private static final String SELECT = "SELECT id, network, wallet_id, COALESCE(former_key, idempotency_key)"
            + " AS request_key, request_hash, created_at, line_count, total, chain, asset_definition, asset_kind, asset_total"
            + " FROM payout";

    /** Every id is below this text, whose first character is no hexadecimal digit. */
    private static final String ABOVE_ALL_IDS = "g";

    private final WalletDatabase database;

    public JdbcPayoutStore(WalletDatabase database) {
        this.database = database;
    }

    @Override
    public void insert(ReplicaId replica, Payout payout, List<Transition> requested) {
        database.fence().write(replica, sql -> {
            insert(sql, payout);
            TransitionWriter.write(sql, database, requested);
            AtomicInteger line = new AtomicInteger();
            sql.batch(Sql.insert("payout_transfer", "payout_id, line, transfer_id, line_count"), requested, step -> {
                int count = step.after().order().lines();
                return Sql.values(
                        payout.id().value(),
                        line.getAndAdd(count),
                        TransferRows.key(step.after().id()),
                        count);
            });
        });
    }

    @Override
    public Optional<Payout> find(TransferId id) {
        return database.first(SELECT + " WHERE id = ?", JdbcPayoutStore::read, id.value());
    }

    @Override
    public Optional<Payout> findByIdempotencyKey(BlockHash network, WalletId wallet, String key) {
        return database.first(
                SELECT + " WHERE network = ? AND wallet_id = ? AND idempotency_key = ?",
                JdbcPayoutStore::read,
                network.toHex(),
                wallet.value(),
                key);
    }

    @Override
    public List<Payout> list(
            BlockHash network, WalletId wallet, AssetChoice assets, @Nullable TransferId before, int limit) {
        AssetId asset = assets.asset();
        String which = asset != null
                ? " AND asset = ?"
                : assets.withCoins() && assets.withAssets() ? "" : " AND asset IS NULL";
        return database.query(
                SELECT + " WHERE network = ? AND wallet_id = ?" + which + " AND id < ? ORDER BY id DESC LIMIT ?",
                JdbcPayoutStore::read,
                network.toHex(),
                wallet.value(),
                asset == null ? List.of() : asset.toHex(),
                before == null ? ABOVE_ALL_IDS : before.value(),
                limit);
    }

    @Override
    public List<Transfer> lines(TransferId id, int from, int limit) {
        return database.query(
                "SELECT " + TransferRows.SELECTED + " FROM sent JOIN payout_transfer ON transfer_id = id"
                        + " WHERE payout_id = ? AND line > ? AND line < ? AND line + line_count > ? ORDER BY line",
                TransferRows::read,
                id.value(),
                from - AssetBody.MAX_OPERATIONS,
                from + limit,
                from);
    }

    @Override
    public Map<TransferState, Integer> states(TransferId id) {
        Map<TransferState, Integer> states = new EnumMap<>(TransferState.class);
        database.query(
                        "SELECT state, SUM(line_count), SUM(CASE WHEN state IN ('mined', 'final') THEN left_out END)"
                                + " FROM sent JOIN payout_transfer ON transfer_id = id WHERE payout_id = ? GROUP BY state",
                        row -> new StateCount(TransferState.ofCode(row.getString(1)), row.getInt(2), row.getInt(3)),
                        id.value())
                .forEach(count -> {
                    states.merge(count.state(), count.lines() - count.leftOut(), Integer::sum);
                    if (count.leftOut() > 0) {
                        states.merge(TransferState.FAILED, count.leftOut(), Integer::sum);
                    }
                });
        return states;
    }

    private record StateCount(TransferState state, int lines, int leftOut) {}

    private void insert(Sql sql, Payout payout) throws SQLException {
        PayoutAsset asset = payout.asset();
        try {
            sql.update(
                    Sql.insert(
                            "payout",
                            "id, network, wallet_id, idempotency_key, request_hash, created_at, line_count, total"
                                    + (asset == null ? "" : ", asset, asset_definition, asset_kind, asset_total")),
                    payout.id().value(),
                    payout.network().toHex(),
                    payout.wallet().value(),
                    payout.idempotencyKey(),
                    payout.requestHash(),
                    payout.createdAtMillis(),
                    payout.lines(),
                    payout.total(),
                    asset == null
                            ? List.of()
                            : List.of(
                                    asset.definition().id().toHex(),
                                    AssetColumns.text(asset.definition().toBytes()),
                                    asset.kind().code(),
                                    asset.total()));
        } catch (SQLException e) {
            if (database.dialect().isDuplicate(e)) {
                throw new RequestTakenException(e);
            }
            throw e;
        }
    }

    private static Payout read(ResultSet row) throws SQLException {
        String definition = row.getString("asset_definition");
        return new Payout(
                new TransferId(row.getString("id")),
                BlockHash.fromHex(row.getString("network")),
                new WalletId(row.getString("wallet_id")),
                row.getString("request_key"),
                row.getString("request_hash"),
                row.getLong("created_at"),
                row.getInt("line_count"),
                row.getLong("total"),
                row.getInt("chain") < 0,
                definition == null
                        ? null
                        : new PayoutAsset(
                                AssetDefinition.decode(AssetColumns.bytes(definition)),
                                OperationKind.ofCode(row.getString("asset_kind"))
                                        .orElseThrow(),
                                row.getLong("asset_total")));
    }
}
