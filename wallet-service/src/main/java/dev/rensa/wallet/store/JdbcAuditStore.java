package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.access.AuditStore;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The audit log in a table. */
@Singleton
public final class JdbcAuditStore implements AuditStore {

    /** Sorts after every id, because ids are hexadecimal. */
    private static final String NEWEST = "g";

    private final WalletDatabase database;

    public JdbcAuditStore(WalletDatabase database) {
        this.database = database;
    }

    @Override
    public void add(AuditEntry entry) {
        database.update(
                Sql.insert("audit_entry", "id, at, actor, action, detail"),
                entry.id(),
                entry.atMillis(),
                entry.actor(),
                entry.action(),
                entry.detail());
        database.afterCommit(() -> database.witness().saw(entry.id(), entry.action()));
    }

    public boolean has(String action, String detail) {
        return database.number("SELECT 1 FROM audit_entry WHERE action = ? AND detail = ? LIMIT 1", action, detail)
                == 1;
    }

    @Override
    public void afterCommit(Runnable action) {
        database.afterCommit(action);
    }

    @Override
    public <T> T inTransaction(Supplier<T> work) {
        return database.inTransaction(work);
    }

    @Override
    public void withoutStandby(Runnable work) {
        database.withoutStandby(work);
    }

    @Override
    public List<AuditEntry> list(@Nullable String before, int limit) {
        return database.query(
                "SELECT id, at, actor, action, detail FROM audit_entry WHERE id < ? ORDER BY id DESC LIMIT ?",
                row -> new AuditEntry(
                        row.getString("id"),
                        row.getLong("at"),
                        row.getString("actor"),
                        row.getString("action"),
                        row.getString("detail")),
                before == null ? NEWEST : before,
                limit);
    }
}
