package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Handicap;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.ReplicaId;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this replica leaves its accounts to the others. It does so if it has reached no node, or has had a locked
 * vault, for a whole lease, and another replica is better off. If all have the same trouble, each keeps its accounts,
 * because signed transfers still need a replica that follows them. Owned by the writer thread.
 */
final class Handover {
    private final LeaseStore store;
    private final Supplier<Handicap> present;
    private final Duration lease;

    private Handicap last = Handicap.NONE;
    private long sinceMillis;
    private @Nullable Published published;
    private boolean isYielding;

    private record Published(ReplicaId replica, Handicap handicap) {}

    Handover(LeaseStore store, Supplier<Handicap> present, Duration lease) {
        this.store = store;
        this.present = present;
        this.lease = lease;
    }

    /** Whether this replica takes no free accounts. */
    boolean isYielding() {
        return isYielding;
    }

    /** Tells the other replicas about this one, and compares. Call it with each renewal of the lease. */
    void review(ReplicaId replica, long nowMillis) {
        Handicap now = present.get();
        if (now != last) {
            last = now;
            sinceMillis = nowMillis;
        }
        Published next = new Published(replica, now);
        if (!next.equals(published)) {
            store.setHandicap(replica, now);
            published = next;
        }
        isYielding =
                now != Handicap.NONE && nowMillis - sinceMillis >= lease.toMillis() && store.hasReplicaBetterThan(now);
    }
}
