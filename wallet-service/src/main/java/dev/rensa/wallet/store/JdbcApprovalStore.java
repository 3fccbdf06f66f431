package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.store.limit.SpentSums;
import dev.rensa.wallet.store.record.AssetColumns;
import dev.rensa.wallet.store.record.NoteColumns;
import dev.rensa.wallet.transfer.Attempt;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Approvals in a table. */
@Singleton
public final class JdbcApprovalStore implements ApprovalStore {

    private static final String SELECT = "SELECT id, network, wallet_id, request, idempotency_key, request_hash, state,"
            + " requested_by, created_at, decided_by, decided_at, transfer_id, restored, operations, names_deadline,"
            + " valid_until, " + NoteColumns.NAMES + " FROM approval";

    /** Waits, or was approved and became no transfer yet. */
    static final String OPEN =
            "state = '" + Approval.WAITING + "' OR (state = '" + Approval.APPROVED + "' AND transfer_id IS NULL)";

    private static final String INSERT = Sql.insert(
                    "approval",
                    "id, network, wallet_id, request, idempotency_key, request_hash, state, requested_by, created_at,"
                            + " restored, operations, asset_ids, names_deadline, valid_until, " + NoteColumns.NAMES)
            + " ON CONFLICT DO NOTHING";

    private static final String COUNT_WAITING =
            "SELECT COUNT(*) FROM approval WHERE wallet_id = ? AND state = ? AND created_at > ?";

    private static final String PAYABLE = " WHERE id = ? AND state = ? AND transfer_id IS NULL";

    private final Database database;

    public JdbcApprovalStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean add(Approval approval, long sinceMillis) {
        return database.writeAndGet(sql -> {
            JdbcRefusalStore.requireUnrefused(
                    sql, database, Stream.ofNullable(Attempt.current()).toList());
            // Locking the policy makes concurrent requests count one after the other.
            SpentSums.lock(sql, approval.wallet());
            if (sql.number(COUNT_WAITING, approval.wallet(), Approval.WAITING, sinceMillis) >= Approval.MAX_WAITING) {
                return false;
            }
            ApprovalOperations awaiting = approval.operations();
            int added = sql.update(
                    INSERT,
                    approval.id(),
                    approval.network(),
                    approval.wallet(),
                    approval.request(),
                    approval.idempotencyKey(),
                    approval.requestHash(),
                    approval.state(),
                    approval.requestedBy(),
                    approval.createdAtMillis(),
                    approval.restored() ? 1 : 0,
                    awaiting == null ? null : AssetColumns.encode(awaiting.list()),
                    awaiting == null ? null : assetIds(awaiting),
                    awaiting != null && awaiting.namesDeadline() ? 1 : 0,
                    Sql.typed(approval.coinsValidUntilMillis(), JDBCType.BIGINT),
                    NoteColumns.values(approval.note()));
            return added == 1;
        });
    }

    private static String assetIds(ApprovalOperations awaiting) {
        return awaiting.list().definitions().keySet().stream()
                .map(AssetId::toHex)
                .collect(Collectors.joining(","));
    }

    @Override
    public Optional<Approval> find(String id) {
        return database.first(SELECT + " WHERE id = ?", JdbcApprovalStore::read, id);
    }

    @Override
    public Optional<Approval> findByIdempotencyKey(String network, String wallet, String key) {
        return database.first(
                SELECT + " WHERE network = ? AND wallet_id = ? AND idempotency_key = ?",
                JdbcApprovalStore::read,
                network,
                wallet,
                key);
    }

    @Override
    public boolean approve(String id, String by, long atMillis) {
        return decide(Approval.APPROVED, id, by, atMillis, "state = '" + Approval.WAITING + "'");
    }

    @Override
    public boolean refuse(String id, String by, long atMillis) {
        return decide(Approval.REFUSED, id, by, atMillis, OPEN);
    }

    /**
     * Within the transaction that writes the transfer: an approval becomes one transfer, and none once it is refused.
     *
     * @return false if it is not approved, or became one before
     */
    static boolean linkTransfer(Sql sql, String id, String transferId) throws SQLException {
        return sql.update("UPDATE approval SET transfer_id = ?" + PAYABLE, transferId, id, Approval.APPROVED) == 1;
    }

    static boolean isApproved(Database database, String id) {
        return database.number("SELECT 1 FROM approval" + PAYABLE, id, Approval.APPROVED) == 1;
    }

    @Override
    public void linkTransfer(String id, String transferId) {
        database.write(sql -> linkTransfer(sql, id, transferId));
    }

    @Override
    public void markUnpaid(String id) {
        database.update("UPDATE approval SET restored = 0 WHERE id = ?", id);
    }

    @Override
    public List<Approval> listOpen(
            long sinceMillis, List<String> wallets, AssetChoice choice, @Nullable String before, int limit) {
        return page("(" + OPEN + ") AND created_at > ?", sinceMillis, wallets, choice, before, limit);
    }

    @Override
    public List<Approval> listExpired(
            long untilMillis, List<String> wallets, AssetChoice choice, @Nullable String before, int limit) {
        return page("(" + OPEN + ") AND created_at <= ?", untilMillis, wallets, choice, before, limit);
    }

    @Override
    public List<Approval> list(
            String state, List<String> wallets, AssetChoice choice, @Nullable String before, int limit) {
        return page("state = ?", state, wallets, choice, before, limit);
    }

    @Override
    public List<Approval> listWithKey(
            String key,
            @Nullable String state,
            List<String> wallets,
            AssetChoice choice,
            @Nullable String before,
            int limit) {
        // The concatenation keeps the database from using the index of states.
        return state == null
                ? page("idempotency_key = ?", key, wallets, choice, before, limit)
                : page("idempotency_key = ? AND state || '' = ?", List.of(key, state), wallets, choice, before, limit);
    }

    private List<Approval> page(
            String which,
            Object parameter,
            List<String> wallets,
            AssetChoice choice,
            @Nullable String before,
            int limit) {
        String owned = wallets.isEmpty() ? "" : " AND wallet_id IN " + Sql.placeholders(wallets.size());
        AssetId asset = choice.asset();
        String chosen = asset != null ? " AND asset_ids LIKE ?" : choice.withAssets() ? "" : " AND operations IS NULL";
        String older =
                before == null ? "" : " AND (created_at, id) < (SELECT created_at, id FROM approval WHERE id = ?)";
        return database.query(
                SELECT + " WHERE " + which + owned + chosen + older + " ORDER BY created_at DESC, id DESC LIMIT ?",
                JdbcApprovalStore::read,
                parameter,
                wallets,
                asset == null ? List.of() : "%" + asset.toHex() + "%",
                before == null ? List.of() : before,
                limit);
    }

    private boolean decide(String state, String id, String by, long atMillis, String condition) {
        String decide = "UPDATE approval SET state = ?, decided_by = ?, decided_at = ? WHERE id = ?";
        return database.update(decide + " AND (" + condition + ")", state, by, atMillis, id) == 1;
    }

    private static Approval read(ResultSet row) throws SQLException {
        String operations = row.getString("operations");
        return new Approval(
                row.getString("id"),
                row.getString("network"),
                row.getString("wallet_id"),
                row.getString("request"),
                row.getString("idempotency_key"),
                row.getString("request_hash"),
                row.getString("state"),
                row.getString("requested_by"),
                row.getLong("created_at"),
                row.getString("decided_by"),
                Sql.nullableLong(row, "decided_at"),
                row.getString("transfer_id"),
                row.getInt("restored") != 0,
                operations == null
                        ? null
                        : new ApprovalOperations(
                                AssetColumns.operations(operations), row.getInt("names_deadline") != 0),
                Sql.nullableLong(row, "valid_until"),
                NoteColumns.read(row));
    }
}
