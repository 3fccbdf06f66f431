package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.WalletScope;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** API keys in a table. */
@Singleton
public final class JdbcApiKeyStore implements ApiKeyStore {

    private final Database database;

    public JdbcApiKeyStore(Database database) {
        this.database = database;
    }

    @Override
    public void add(ApiKey key) {
        database.update(
                Sql.insert("api_key", "id, name, role, wallets, hash, created_at, created_by"),
                key.id(),
                key.name(),
                key.role().code(),
                key.scope().isLimited() ? String.join(",", key.scope().sorted()) : null,
                key.hash(),
                key.createdAtMillis(),
                key.createdBy());
    }

    @Override
    public boolean revoke(String id, long atMillis, String by) {
        String revoke = "UPDATE api_key SET revoked_at = ?, revoked_by = ? WHERE id = ? AND revoked_at IS NULL";
        return database.update(revoke, atMillis, by, id) == 1;
    }

    @Override
    public void forget(String id) {
        database.update("DELETE FROM api_key WHERE id = ? AND revoked_at IS NOT NULL", id);
    }

    @Override
    public List<ApiKey> list() {
        return database.query(
                "SELECT id, name, role, wallets, hash, created_at, created_by, revoked_at, revoked_by"
                        + " FROM api_key ORDER BY created_at, id",
                JdbcApiKeyStore::read);
    }

    private static ApiKey read(ResultSet row) throws SQLException {
        String role = row.getString("role");
        String wallets = row.getString("wallets");
        return new ApiKey(
                row.getString("id"),
                row.getString("name"),
                Role.ofCode(role).orElseThrow(() -> new SQLException("an API key has the unknown role " + role)),
                wallets == null ? WalletScope.ALL : new WalletScope(Set.copyOf(List.of(wallets.split(",", -1)))),
                row.getString("hash"),
                row.getLong("created_at"),
                row.getString("created_by"),
                Sql.nullableLong(row, "revoked_at"),
                row.getString("revoked_by"));
    }
}
