package dev.rensa.wallet.store;

import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Approvals in a table. */
public final class JdbcApprovalStore implements ApprovalStore {

    private static final String SELECT = "SELECT id, network, wallet_id, request, idempotency_key, request_hash, state,"
            + " requested_by, created_at, decided_by, decided_at, transfer_id, restored FROM approval";

    /** Waits, or was approved and became no transfer yet. */
    static final String OPEN =
            "state = '" + Approval.WAITING + "' OR (state = '" + Approval.APPROVED + "' AND transfer_id IS NULL)";

    private final Database database;

    public JdbcApprovalStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean add(Approval approval, long sinceMillis) {
        return database.change("an approval", sql -> {
            // Locking the policy makes concurrent requests count one after the other.
            sql.execute("UPDATE policy SET changes = changes + 1 WHERE wallet_id = ?", approval.wallet());
            if (waiting(sql, approval.wallet(), sinceMillis) >= Approval.MAX_WAITING) {
                return false;
            }
            int added = sql.createUpdate("INSERT INTO approval (id, network, wallet_id, request, idempotency_key,"
                            + " request_hash, state, requested_by, created_at, restored) VALUES (:id, :network,"
                            + " :wallet, :request, :idempotencyKey, :requestHash, :state, :requestedBy,"
                            + " :createdAtMillis, :restored) ON CONFLICT DO NOTHING")
                    .bind("id", approval.id())
                    .bind("network", approval.network())
                    .bind("wallet", approval.wallet())
                    .bind("request", approval.request())
                    .bind("idempotencyKey", approval.idempotencyKey())
                    .bind("requestHash", approval.requestHash())
                    .bind("state", approval.state())
                    .bind("requestedBy", approval.requestedBy())
                    .bind("createdAtMillis", approval.createdAtMillis())
                    .bind("restored", approval.restored() ? 1 : 0)
                    .execute();
            return added == 1;
        });
    }

    @Override
    public Optional<Approval> find(String id) {
        return database.read(sql -> sql.createQuery(SELECT + " WHERE id = :id")
                .bind("id", id)
                .map((row, _) -> read(row))
                .findOne());
    }

    @Override
    public Optional<Approval> findByIdempotencyKey(String network, String wallet, String key) {
        return database.queryOne(
                SELECT + " WHERE network = ? AND wallet_id = ? AND idempotency_key = ?",
                statement -> {
                    statement.setString(1, network);
                    statement.setString(2, wallet);
                    statement.setString(3, key);
                },
                JdbcApprovalStore::read);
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
    static boolean became(Connection connection, String id, String transferId) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(
                "UPDATE approval SET transfer_id = ? WHERE id = ? AND state = ? AND transfer_id IS NULL")) {
            update.setString(1, transferId);
            update.setString(2, id);
            update.setString(3, Approval.APPROVED);
            return update.executeUpdate() == 1;
        }
    }

    static boolean isApproved(Database database, String id) {
        return database.read(sql -> sql.createQuery(
                        "SELECT 1 FROM approval WHERE id = :id AND state = :state AND transfer_id IS NULL")
                .bind("id", id)
                .bind("state", Approval.APPROVED)
                .mapTo(int.class)
                .findOne()
                .isPresent());
    }

    @Override
    public void became(String id, String transferId) {
        database.write("an approval", connection -> became(connection, id, transferId));
    }

    @Override
    public List<Approval> listOpen(long sinceMillis, @Nullable String before, int limit) {
        return page("(" + OPEN + ") AND created_at > :value", sinceMillis, before, limit);
    }

    @Override
    public List<Approval> list(String state, @Nullable String before, int limit) {
        return page("state = :value", state, before, limit);
    }

    private List<Approval> page(String which, Object parameter, @Nullable String before, int limit) {
        String older = before == null
                ? ""
                : " AND (created_at, id) < (SELECT created_at, id FROM approval WHERE id = :before)";
        return database.read(sql -> sql.createQuery(
                        SELECT + " WHERE " + which + older + " ORDER BY created_at DESC, id DESC LIMIT :limit")
                .bind("limit", limit)
                .bind("value", parameter)
                .bind("before", before)
                .map((row, _) -> read(row))
                .list());
    }

    private boolean decide(String state, String id, String by, long atMillis, String condition) {
        return database.change(
                "an approval",
                sql -> sql.createUpdate(
                                        "UPDATE approval SET state = :state, decided_by = :by, decided_at = :atMillis WHERE"
                                                + " id = :id AND (" + condition + ")")
                                .bind("state", state)
                                .bind("by", by)
                                .bind("atMillis", atMillis)
                                .bind("id", id)
                                .execute()
                        == 1);
    }

    private static int waiting(Handle sql, String wallet, long sinceMillis) {
        return sql.createQuery("SELECT COUNT(*) FROM approval WHERE wallet_id = :wallet AND state = :state AND"
                        + " created_at > :sinceMillis")
                .bind("wallet", wallet)
                .bind("state", Approval.WAITING)
                .bind("sinceMillis", sinceMillis)
                .mapTo(int.class)
                .one();
    }

    private static Approval read(ResultSet row) throws SQLException {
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
                NullableLong.get(row, "decided_at"),
                row.getString("transfer_id"),
                row.getInt("restored") != 0);
    }
}
