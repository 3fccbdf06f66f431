package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.VaultRecord;
import dev.rensa.wallet.key.VaultStore;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The vault, one row. */
@Singleton
public final class JdbcVaultStore implements VaultStore {

    private final Database database;

    public JdbcVaultStore(Database database) {
        this.database = database;
    }

    @Override
    public Optional<VaultRecord> load() {
        return database.first(
                "SELECT source, salt, memory_kib, iterations, sealed_key FROM vault WHERE id = 1",
                row -> new VaultRecord(
                        row.getString("source"),
                        row.getString("salt"),
                        row.getInt("memory_kib"),
                        row.getInt("iterations"),
                        row.getString("sealed_key")));
    }

    @Override
    public boolean add(VaultRecord vault) {
        String insert =
                "INSERT INTO vault (source, salt, memory_kib, iterations, sealed_key, id) SELECT ?, ?, ?, ?, ?, 1"
                        + " WHERE NOT EXISTS (SELECT 1 FROM wallet_secret) ON CONFLICT (id) DO NOTHING";
        return database.update(insert, values(vault)) == 1;
    }

    @Override
    public boolean replace(VaultRecord former, VaultRecord next) {
        String update = "UPDATE vault SET source = ?, salt = ?, memory_kib = ?, iterations = ?, sealed_key = ?"
                + " WHERE id = 1 AND sealed_key = ?";
        return database.update(update, values(next), former.sealedKey()) == 1;
    }

    @Override
    public Optional<String> sealedSeed() {
        return database.first("SELECT sealed_seed FROM vault WHERE sealed_seed IS NOT NULL", row -> row.getString(1));
    }

    @Override
    public void saveSeed(String sealed) {
        database.update("UPDATE vault SET sealed_seed = ?", sealed);
    }

    private static List<@Nullable Object> values(VaultRecord vault) {
        return Sql.values(vault.source(), vault.salt(), vault.memoryKib(), vault.iterations(), vault.sealedKey());
    }
}
