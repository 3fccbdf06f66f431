package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Payout;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Payouts and their lines in two tables. */
@Singleton
public final class JdbcPayoutStore implements PayoutStore {

    private static final String SELECT = "SELECT id, network, wallet_id, COALESCE(former_key, idempotency_key)"
            + " AS request_key, request_hash, created_at, line_count, total, chain FROM payout";

    private final WalletDatabase database;

    public JdbcPayoutStore(WalletDatabase database) {
        this.database = database;
    }

    @Override
    public void insert(ReplicaId replica, Payout payout, List<Transition> requested) {
        database.fence().write(replica, sql -> {
            insert(sql, payout);
            TransitionWriter.write(sql, database.dialect(), requested);
            sql.batch(
                    Sql.insert("payout_line", "payout_id, line, transfer_id"),
                    IntStream.range(0, requested.size()).boxed().toList(),
                    line -> Sql.values(
                            payout.id().value(),
                            line,
                            requested.get(line).after().id().value()));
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
    public List<Payout> list(BlockHash network, WalletId wallet, @Nullable TransferId before, int limit) {
        return database.query(
                SELECT + " WHERE network = ? AND wallet_id = ? AND id < ? ORDER BY id DESC LIMIT ?",
                JdbcPayoutStore::read,
                network.toHex(),
                wallet.value(),
                before == null ? TransferRows.ABOVE_ALL_IDS : before.value(),
                limit);
    }

    @Override
    public List<Transfer> lines(TransferId id, int from, int limit) {
        return database.query(
                "SELECT " + TransferRows.SELECTED + " FROM transfer JOIN payout_line ON transfer_id = id"
                        + " WHERE payout_id = ? AND line >= ? ORDER BY line LIMIT ?",
                TransferRows::read,
                id.value(),
                from,
                limit);
    }

    @Override
    public Map<TransferState, Integer> states(TransferId id) {
        Map<TransferState, Integer> states = new EnumMap<>(TransferState.class);
        database.query(
                        "SELECT state, COUNT(*) FROM transfer JOIN payout_line ON transfer_id = id"
                                + " WHERE payout_id = ? GROUP BY state",
                        row -> Map.entry(TransferState.ofCode(row.getString(1)), row.getInt(2)),
                        id.value())
                .forEach(state -> states.put(state.getKey(), state.getValue()));
        return states;
    }

    private void insert(Sql sql, Payout payout) throws SQLException {
        try {
            sql.update(
                    Sql.insert(
                            "payout",
                            "id, network, wallet_id, idempotency_key, request_hash, created_at, line_count, total"),
                    payout.id().value(),
                    payout.network().toHex(),
                    payout.wallet().value(),
                    payout.idempotencyKey(),
                    payout.requestHash(),
                    payout.createdAtMillis(),
                    payout.lines(),
                    payout.total());
        } catch (SQLException e) {
            if (database.dialect().isDuplicate(e)) {
                throw new RequestTakenException(e);
            }
            throw e;
        }
    }

    private static Payout read(ResultSet row) throws SQLException {
        return new Payout(
                new TransferId(row.getString("id")),
                BlockHash.fromHex(row.getString("network")),
                new WalletId(row.getString("wallet_id")),
                row.getString("request_key"),
                row.getString("request_hash"),
                row.getLong("created_at"),
                row.getInt("line_count"),
                row.getLong("total"),
                row.getInt("chain") < 0);
    }
}
