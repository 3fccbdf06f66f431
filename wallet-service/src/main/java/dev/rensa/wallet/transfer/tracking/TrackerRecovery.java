package dev.rensa.wallet.transfer.tracking;

import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import java.util.Optional;

/**
 * Connects the {@link Tracker} with the recovery from restores. The tracker reports each round here, which ends the
 * recovery phase soon after a start. After that, a normal round changes nothing here. For the tracker thread.
 */
public interface TrackerRecovery {

    /** The parts that keep state about one network. The tracker discards them after a failure. */
    record Parts(RollbackCheck rollback, LostPayments lostPayments, NonceHistory nonceHistory) {}

    /**
     * The result of following the chain once.
     *
     * @param isOnChain whether the node is ready, and has the followed blocks
     * @param areAllReopened whether no replica is known to have a lost transfer that is stored as final
     */
    record Round(
            Network network, CanonicalChain chain, ChainFollower follower, boolean isOnChain, boolean areAllReopened) {}

    Parts partsFor(Network network, FollowedChain recorded, ForkFinder forks, Assets assets, Task monitor);

    /** A round has asked a node of this network for new blocks. */
    void followed(Network network);

    /** Updates the recovery phase, unless the phase has begun again since {@code before}. */
    void update(RecoveryPhase.State before, Round round);

    /** A round has found no usable node. */
    void withoutNode();

    /** A round has ended, also if it failed. */
    void roundEnded();

    /** Whether forgotten sales cannot be restored. */
    boolean hasStuckSales();

    /** The latest disagreement between database and ledger. Runs on the writer thread. */
    Optional<DivergenceNotice> lastDivergence();
}
