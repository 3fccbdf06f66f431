package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.ReplicaId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The accounts of one network that this process holds. Owned by the writer thread. */
public final class AccountLeases {

    /** The lease that grants the right to write the followed blocks. No account has this key. */
    private static final PublicKey CHAIN = PublicKey.ZERO;

    private final BlockHash network;
    private final LeaseStore leaseStore;
    private final ReplicaId replica;
    private final Handover handover;
    private final Set<PublicKey> held = new HashSet<>();

    private AccountLeases(BlockHash network, LeaseStore leaseStore, ReplicaId replica, Handover handover) {
        this.handover = handover;
        this.network = network;
        this.leaseStore = leaseStore;
        this.replica = replica;
    }

    /** Takes every free account that has open transfers, for a replica that has joined. */
    static AccountLeases take(BlockHash network, LeaseStore leaseStore, ReplicaId replica, Handover handover) {
        AccountLeases leases = new AccountLeases(network, leaseStore, replica, handover);
        leases.adopt();
        return leases;
    }

    public ReplicaId replica() {
        return replica;
    }

    boolean isShared() {
        return leaseStore.isShared();
    }

    public boolean holds(PublicKey sender) {
        return held.contains(sender);
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    /** Whether this process records the followed blocks. */
    public boolean holdsChain() {
        return held.contains(CHAIN);
    }

    /**
     * Renews the lease, frees the accounts of expired replicas and claims free accounts. Returns the newly claimed
     * ones.
     */
    Set<PublicKey> renew() {
        if (!leaseStore.renew(replica)) {
            throw new LostLeaseException(replica);
        }
        leaseStore.removeExpired();
        return adopt();
    }

    /** Takes accounts if they are free; returns those that are new. */
    Set<PublicKey> claim(Collection<PublicKey> senders) {
        List<PublicKey> missing =
                senders.stream().distinct().filter(sender -> !holds(sender)).toList();
        if (missing.isEmpty()) {
            return Set.of();
        }
        Set<PublicKey> claimed = leaseStore.claim(network, replica, missing);
        held.addAll(claimed);
        return claimed;
    }

    /** Frees these accounts by ending the leases of their replicas. Those replicas then load everything again. */
    public void evictHolders(Collection<PublicKey> senders) {
        List<PublicKey> foreign =
                senders.stream().distinct().filter(sender -> !holds(sender)).toList();
        if (isShared() && !foreign.isEmpty()) {
            leaseStore.evict(network, replica, foreign);
        }
    }

    void release(Collection<PublicKey> senders) {
        if (!senders.isEmpty()) {
            leaseStore.release(network, replica, senders);
            held.removeAll(Set.copyOf(senders));
        }
    }

    private Set<PublicKey> adopt() {
        if (handover.isYielding()) {
            return Set.of();
        }
        leaseStore.adopt(network, replica);
        claim(List.of(CHAIN));
        Set<PublicKey> adopted = new HashSet<>(leaseStore.held(network, replica));
        adopted.removeAll(held);
        held.addAll(adopted);
        adopted.remove(CHAIN);
        return adopted;
    }
}
