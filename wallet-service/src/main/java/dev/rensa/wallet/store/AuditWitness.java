package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;

/**
 * Remembers the newest entries of the audit log, which has every change of keys, cards, policies and wallets. The log only
 * grows, so a missing entry proves that the database went back. Thread-safe.
 */
final class AuditWitness {

    /** The entries of backups wait for no standby, so a failover may lose them and nothing else. */
    private static final String OF_A_BACKUP = "backup-";

    private final Database database;
    private final NavigableSet<String> ids = new ConcurrentSkipListSet<>();

    AuditWitness(Database database) {
        this.database = database;
    }

    /** Takes an entry that is committed. */
    void saw(String id, String action) {
        if (!action.startsWith(OF_A_BACKUP)) {
            ids.add(id);
        }
    }

    /**
     * Looks for the remembered entries. A rollback loses the newest entries first, so the older ones are then forgotten.
     *
     * @param onLoss takes the id of the oldest missing entry. If it throws, the next check finds the loss again
     */
    void check(Consumer<String> onLoss) {
        database.first(
                        "SELECT id, action FROM audit_entry ORDER BY id DESC LIMIT 1",
                        row -> Map.entry(row.getString(1), row.getString(2)))
                .ifPresent(newest -> saw(newest.getKey(), newest.getValue()));
        List<String> known = List.copyOf(ids);
        if (known.isEmpty()) {
            return;
        }
        Set<String> present =
                Set.copyOf(database.textsAmong("SELECT id FROM audit_entry WHERE id IN ", List.of(), known));
        known.stream().filter(id -> !present.contains(id)).findFirst().ifPresent(onLoss);
        known.stream()
                .filter(id -> !present.contains(id) || !id.equals(known.getLast()))
                .forEach(ids::remove);
    }
}
