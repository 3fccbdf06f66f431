package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.DatabaseException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Records which process holds each paying account. A process joins with a new id and a lease. Each write renews the
 * lease or throws {@link LostLeaseException}. Any process can remove a holder whose lease has expired by the database's
 * clock. This frees its accounts and fences its writes. Every method throws {@link DatabaseException} when the storage
 * fails.
 */
public interface LeaseStore {

    /** Whether other processes may use the same storage. If not, joining removes all other replicas. */
    boolean isShared();

    /** Registers a replica under a new id. */
    void join(ReplicaId replica, Duration lease);

    /** Leaves; its accounts are free at once. */
    void leave(ReplicaId replica);

    /** Renews a lease; false when it is lost. */
    boolean renew(ReplicaId replica);

    /** Whether the database has all that this process has committed under its lease. It only reads. */
    boolean hasOwnCommits();

    /** Ends the leases of the other replicas that hold any of these accounts. */
    void evict(BlockHash network, ReplicaId replica, Collection<PublicKey> senders);

    void setHandicap(ReplicaId replica, Handicap handicap);

    /** Whether a living replica has stored a less serious handicap. */
    boolean hasReplicaBetterThan(Handicap handicap);

    /** Frees the accounts of all whose lease has run out. */
    void removeExpired();

    /** The expired replicas that still hold accounts, each with the milliseconds since its lease ended.  */
    Map<ReplicaId, Long> expiredHolders();

    /** Takes every free account that has open transfers. */
    void adopt(BlockHash network, ReplicaId replica);

    /** Takes those accounts that are free; returns those of them that it holds now. */
    Set<PublicKey> claim(BlockHash network, ReplicaId replica, Collection<PublicKey> senders);

    /** All accounts that it holds. */
    Set<PublicKey> held(BlockHash network, ReplicaId replica);

    void release(BlockHash network, ReplicaId replica, Collection<PublicKey> senders);

    /** Tells the other processes that requests for their accounts are stored. It may be lost, and never throws. */
    void signal();

    /** Runs an action after each {@link #signal} of another process, until the returned step is run. */
    Runnable listen(Runnable action);
}
