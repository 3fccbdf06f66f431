package dev.rensa.wallet.store;

import dev.rensa.wallet.key.VaultRecord;
import dev.rensa.wallet.key.VaultStore;
import java.util.Optional;
import org.jdbi.v3.core.statement.Update;

/** The vault, one row. */
public final class JdbcVaultStore implements VaultStore {

    private final Database database;

    public JdbcVaultStore(Database database) {
        this.database = database;
    }

    @Override
    public Optional<VaultRecord> load() {
        return database.read(sql -> sql.createQuery(
                        "SELECT source, salt, memory_kib, iterations, sealed_key FROM vault WHERE id = 1")
                .map((row, _) -> new VaultRecord(
                        row.getString("source"),
                        row.getString("salt"),
                        row.getInt("memory_kib"),
                        row.getInt("iterations"),
                        row.getString("sealed_key")))
                .findOne());
    }

    @Override
    public boolean add(VaultRecord vault) {
        return database.change(
                "the vault",
                sql -> write(
                        vault,
                        sql.createUpdate(
                                "INSERT INTO vault (source, salt, memory_kib, iterations, sealed_key, id) SELECT"
                                        + " :source, :salt, :memoryKib, :iterations, :sealedKey, 1 WHERE NOT EXISTS (SELECT 1"
                                        + " FROM wallet_secret) ON CONFLICT (id) DO NOTHING")));
    }

    @Override
    public boolean replace(VaultRecord former, VaultRecord next) {
        return database.change(
                "the vault",
                sql -> write(
                        next,
                        sql.createUpdate(
                                        "UPDATE vault SET source = :source, salt = :salt, memory_kib = :memoryKib, iterations"
                                                + " = :iterations, sealed_key = :sealedKey WHERE id = 1 AND sealed_key = :former")
                                .bind("former", former.sealedKey())));
    }

    private static boolean write(VaultRecord vault, Update update) {
        update.bind("source", vault.source())
                .bind("salt", vault.salt())
                .bind("memoryKib", vault.memoryKib())
                .bind("iterations", vault.iterations())
                .bind("sealedKey", vault.sealedKey());
        return update.execute() == 1;
    }
}
