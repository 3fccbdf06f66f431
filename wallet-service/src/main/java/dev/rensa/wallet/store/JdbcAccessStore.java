package dev.rensa.wallet.store;

import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.access.AuditStore;
import dev.rensa.wallet.access.Role;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stores API keys and the audit log. */
public final class JdbcAccessStore {

    private final Database database;

    public JdbcAccessStore(Database database) {
        this.database = database;
    }

    public ApiKeyStore keys() {
        return new Keys(database);
    }

    public AuditStore audit() {
        return new Audit(database);
    }

    private record Keys(Database database) implements ApiKeyStore {

        @Override
        public void add(ApiKey key) {
            database.change(
                    "an API key",
                    sql -> sql.createUpdate(
                                    "INSERT INTO api_key (id, name, role, hash, created_at, created_by) VALUES (:id,"
                                            + " :name, :role, :hash, :createdAtMillis, :createdBy)")
                            .bind("id", key.id())
                            .bind("name", key.name())
                            .bind("role", key.role().code())
                            .bind("hash", key.hash())
                            .bind("createdAtMillis", key.createdAtMillis())
                            .bind("createdBy", key.createdBy())
                            .execute());
        }

        @Override
        public boolean revoke(String id, long atMillis, String by) {
            return database.change(
                    "an API key",
                    sql -> sql.createUpdate(
                                            "UPDATE api_key SET revoked_at = :atMillis, revoked_by = :by WHERE id = :id AND"
                                                    + " revoked_at IS NULL")
                                    .bind("atMillis", atMillis)
                                    .bind("by", by)
                                    .bind("id", id)
                                    .execute()
                            == 1);
        }

        @Override
        public void forget(String id) {
            database.change(
                    "an API key",
                    sql -> sql.execute("DELETE FROM api_key WHERE id = ? AND revoked_at IS NOT NULL", id));
        }

        @Override
        public List<ApiKey> list() {
            return database.read(sql -> sql.createQuery(
                            "SELECT id, name, role, hash, created_at, created_by, revoked_at, revoked_by FROM"
                                    + " api_key ORDER BY created_at, id")
                    .map((row, _) -> read(row))
                    .list());
        }

        private static ApiKey read(ResultSet row) throws SQLException {
            String role = row.getString("role");
            return new ApiKey(
                    row.getString("id"),
                    row.getString("name"),
                    Role.ofCode(role).orElseThrow(() -> new SQLException("an API key has the unknown role " + role)),
                    row.getString("hash"),
                    row.getLong("created_at"),
                    row.getString("created_by"),
                    NullableLong.get(row, "revoked_at"),
                    row.getString("revoked_by"));
        }
    }

    private record Audit(Database database) implements AuditStore {

        /** Sorts after every id, because ids are hexadecimal. */
        private static final String NEWEST = "g";

        @Override
        public void add(AuditEntry entry) {
            database.change(
                    "a line of the audit log",
                    sql -> sql.createUpdate(
                                    "INSERT INTO audit_entry (id, at, actor, action, detail) VALUES (:id, :atMillis,"
                                            + " :actor, :action, :detail)")
                            .bind("id", entry.id())
                            .bind("atMillis", entry.atMillis())
                            .bind("actor", entry.actor())
                            .bind("action", entry.action())
                            .bind("detail", entry.detail())
                            .execute());
        }

        @Override
        public <T> T together(Supplier<T> work) {
            return database.together("an audited change", work);
        }

        @Override
        public List<AuditEntry> list(@Nullable String before, int limit) {
            return database.read(sql -> sql.createQuery(
                            "SELECT id, at, actor, action, detail FROM audit_entry WHERE id < :before ORDER BY id"
                                    + " DESC LIMIT :limit")
                    .bind("before", before == null ? NEWEST : before)
                    .bind("limit", limit)
                    .map((row, _) -> new AuditEntry(
                            row.getString("id"),
                            row.getLong("at"),
                            row.getString("actor"),
                            row.getString("action"),
                            row.getString("detail")))
                    .list());
        }
    }
}
