package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.ReplicaId;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets a replica write only while its lease lasts and the database has all its commits. After a failover to a standby
 * the replica's memory may be ahead of the database, although no statement failed. Thread-safe.
 */
final class Fence {

    private final Database database;

    /** The number of the last commit of each replica of this process. */
    private final Map<ReplicaId, Long> commits = new ConcurrentHashMap<>();

    Fence(Database database) {
        this.database = database;
    }

    /**
     * Renews the lease and writes, in one transaction.
     *
     * @throws LostLeaseException if the lease has ended or the database went back
     */
    <T> T writeAndGet(ReplicaId replica, Database.Call<T> call) {
        AtomicLong commit = new AtomicLong();
        T result = database.writeAndGet(sql -> {
            commit.set(renew(sql, replica));
            if (commit.get() <= commits.getOrDefault(replica, 0L)) {
                throw new LostLeaseException(replica);
            }
            return call.with(sql);
        });
        commits.merge(replica, commit.get(), Math::max);
        return result;
    }

    void write(ReplicaId replica, Database.Statements statements) {
        writeAndGet(replica, sql -> {
            statements.with(sql);
            return true;
        });
    }

    /** Whether the database has the last commit of each replica of this process. */
    boolean isIntact() {
        return Map.copyOf(commits).entrySet().stream()
                .allMatch(last -> database.number(
                                "SELECT commits FROM replica WHERE id = ?",
                                last.getKey().value())
                        >= last.getValue());
    }

    void forget(ReplicaId replica) {
        commits.remove(replica);
    }

    /** Returns the number of this commit, or 0 without a lease. */
    private long renew(Sql sql, ReplicaId replica) throws SQLException {
        return sql.number(
                "UPDATE replica SET commits = commits + 1, expires_at = lease_millis + "
                        + database.dialect().nowMillis() + " WHERE id = ? RETURNING commits",
                replica.value());
    }
}
