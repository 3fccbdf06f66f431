package dev.rensa.wallet.access;

import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Records administrative actions in the database and in the log. Transfers have their own log. Thread-safe. */
@Singleton
public final class AuditLog {

    private static final Logger LOG = Logger.getLogger("dev.rensa.audit");
    private static final int RANDOM_BYTES = 8;

    private final AuditStore store;
    private final SecureRandom random;
    private final Clock clock;

    public AuditLog(AuditStore store, SecureRandom random, Clock clock) {
        this.store = store;
        this.random = random;
        this.clock = clock;
    }

    /** Adds a line; it is durable when this returns. */
    public void add(String actor, String action, String detail) {
        long now = clock.millis();
        byte[] tail = new byte[RANDOM_BYTES];
        random.nextBytes(tail);
        store.add(new AuditEntry(
                HexFormat.of().toHexDigits(now) + HexFormat.of().formatHex(tail), now, actor, action, detail));
        store.afterCommit(() -> LOG.infof("%s by %s%s", action, actor, detail.isEmpty() ? "" : ": " + detail));
    }

    /** Like {@link #add}, but waits for no standby of the database. While the standbys are down, a backup matters most. */
    public void addForBackup(String actor, String action, String detail) {
        store.withoutStandby(() -> add(actor, action, detail));
    }

    /**
     * Applies a change and adds its audit entry atomically, so that every change has a recorded actor.
     *
     * @param change writes to the store on the present thread; false if it changed nothing, and nothing is added then
     * @return what the change returned
     */
    public boolean apply(String actor, String action, String detail, BooleanSupplier change) {
        return store.inTransaction(() -> {
            boolean changed = change.getAsBoolean();
            if (changed) {
                add(actor, action, detail);
            }
            return changed;
        });
    }

    /** Applies and audits a change that always modifies something. */
    public void apply(String actor, String action, String detail, Runnable change) {
        apply(actor, action, detail, () -> {
            change.run();
            return true;
        });
    }

    /** A page of it, newest first; see {@link AuditStore#list}. */
    public List<AuditEntry> list(@Nullable String before, int limit) {
        return store.list(before, limit);
    }
}
