package dev.rensa.wallet.access;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Append-only storage of the audit log. */
public interface AuditStore {

    void add(AuditEntry entry);

    /** Runs an action when this thread's transaction has committed, or at once if there is none. */
    void afterCommit(Runnable action);

    /** Runs all writes that the work makes on this thread in one transaction. */
    <T> T inTransaction(Supplier<T> work);

    /**
     * A page, newest first.
     *
     * @param before only older ones than this entry's id, when given
     * @param limit 1 to 1,000
     */
    List<AuditEntry> list(@Nullable String before, int limit);

    /** Runs the work in one transaction, whose commit waits for no standby of the database. */
    void withoutStandby(Runnable work);
}
