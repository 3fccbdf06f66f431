package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Signal;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.Handicap;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.ReplicaId;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replicas and the accounts that they hold (table {@code lane}). A replica is alive as long as its row is there; deleting the row deletes
 * its claims with it. Its own writes lock that row, so a row is never deleted under a write, and no write comes after
 * its deletion.
 */
@Singleton
public final class JdbcLeaseStore implements LeaseStore {

    /**
     * The replica that holds the sender of a row in {@code sent}, or NULL. Its parameter is the network's hash as text.
     * For a join or EXISTS, PostgreSQL without statistics would read all claims for each transfer.
     */
    static final String HOLDER = "(SELECT holder FROM lane"
            + " WHERE lane.network = ? AND lane.sender = CAST(lower(hex(sent.sender)) AS CHAR(64)))";

    /** The table {@code replica_format} admits only this format. An older release cannot register, and pays nothing. */
    private static final int FORMAT = 4;

    private final WalletDatabase database;
    private final Signal requests;

    public JdbcLeaseStore(WalletDatabase database) {
        this.database = database;
        this.requests = new Signal(database, "rensa_requests");
    }

    @Override
    public boolean isShared() {
        return database.isShared();
    }

    @Override
    public void join(ReplicaId replica, Duration lease) {
        database.write(sql -> {
            sql.update(isShared() ? deleteExpired() : "DELETE FROM replica");
            sql.update(
                    "INSERT INTO replica (format, id, lease_millis, expires_at) VALUES (?, ?, ?, ? + "
                            + database.dialect().nowMillis() + ")",
                    FORMAT,
                    replica.value(),
                    lease.toMillis(),
                    lease.toMillis());
        });
    }

    @Override
    public void leave(ReplicaId replica) {
        database.fence().forget(replica);
        database.update("DELETE FROM replica WHERE id = ?", replica.value());
    }

    @Override
    public boolean renew(ReplicaId replica) {
        try {
            return database.fence().writeAndGet(replica, _ -> true);
        } catch (LostLeaseException e) {
            return false;
        }
    }

    @Override
    public boolean hasOwnCommits() {
        return !isShared() || database.fence().isIntact();
    }

    @Override
    public void evict(BlockHash network, ReplicaId replica, Collection<PublicKey> senders) {
        database.fence()
                .write(
                        replica,
                        sql -> sql.batch(
                                "DELETE FROM replica WHERE id <> ?"
                                        + " AND id IN (SELECT holder FROM lane WHERE network = ? AND sender = ?)",
                                senders,
                                sender -> Sql.values(replica.value(), network.toHex(), sender.toHex())));
    }

    @Override
    public void setHandicap(ReplicaId replica, Handicap handicap) {
        database.update("UPDATE replica SET handicap = ? WHERE id = ?", handicap.rank(), replica.value());
    }

    @Override
    public boolean hasReplicaBetterThan(Handicap handicap) {
        return database.number(
                        "SELECT COUNT(*) FROM replica WHERE handicap < ? AND expires_at >= "
                                + database.dialect().nowMillis(),
                        handicap.rank())
                > 0;
    }

    @Override
    public void removeExpired() {
        database.update(deleteExpired());
    }

    @Override
    public Map<ReplicaId, Long> expiredHolders() {
        String now = database.dialect().nowMillis();
        return database
                .query(
                        "SELECT id, " + now + " - expires_at FROM replica WHERE expires_at < " + now
                                + " AND EXISTS (SELECT 1 FROM lane WHERE holder = replica.id)",
                        row -> Map.entry(new ReplicaId(row.getString(1)), row.getLong(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public void adopt(BlockHash network, ReplicaId replica) {
        String insert = "INSERT INTO lane (network, sender, holder)"
                + " SELECT DISTINCT CAST(? AS CHAR(64)), lower(hex(sender)), CAST(? AS VARCHAR(36)) FROM sent"
                + SentPayments.OF_NETWORK + " AND " + TransferRows.OPEN + " AND " + HOLDER + " IS NULL"
                + " ON CONFLICT (network, sender) DO NOTHING";
        database.fence()
                .write(replica, sql -> sql.update(insert, network.toHex(), replica.value(), network, network.toHex()));
    }

    @Override
    public Set<PublicKey> claim(BlockHash network, ReplicaId replica, Collection<PublicKey> senders) {
        // A fixed order prevents deadlocks between replicas that claim the same senders.
        List<List<String>> rows = senders.stream()
                .map(PublicKey::toHex)
                .sorted()
                .map(sender -> List.of(network.toHex(), sender, replica.value()))
                .toList();
        return database.fence().writeAndGet(replica, sql -> {
            Set<PublicKey> claimed = new HashSet<>();
            for (List<List<String>> chunk : Sql.chunks(rows)) {
                String insert = Sql.insert("lane", "network, sender, holder") + ", (?, ?, ?)".repeat(chunk.size() - 1)
                        + " ON CONFLICT (network, sender) DO NOTHING RETURNING sender";
                claimed.addAll(sql.query(insert, row -> PublicKey.fromHex(row.getString(1)), chunk));
            }
            return claimed;
        });
    }

    @Override
    public Set<PublicKey> held(BlockHash network, ReplicaId replica) {
        return Set.copyOf(database.query(
                "SELECT sender FROM lane WHERE network = ? AND holder = ?",
                row -> PublicKey.fromHex(row.getString(1)),
                network.toHex(),
                replica.value()));
    }

    @Override
    public void release(BlockHash network, ReplicaId replica, Collection<PublicKey> senders) {
        database.write(sql -> sql.batch(
                "DELETE FROM lane WHERE network = ? AND sender = ? AND holder = ?",
                senders,
                sender -> Sql.values(network.toHex(), sender.toHex(), replica.value())));
    }

    @Override
    public void signal() {
        requests.send();
    }

    @Override
    public Runnable listen(Runnable action) {
        return requests.listen(action);
    }

    /**
     * A locked row belongs to a replica that is writing or frozen, and waiting for that row would stop this replica too. A
     * lease that ends too far ahead was written before the database's clock went back.
     */
    private String deleteExpired() {
        String now = database.dialect().nowMillis();
        return "DELETE FROM replica WHERE id IN (SELECT id FROM replica WHERE expires_at < " + now
                + " OR expires_at > 2 * lease_millis + " + now + (isShared() ? " FOR UPDATE SKIP LOCKED)" : ")");
    }
}
