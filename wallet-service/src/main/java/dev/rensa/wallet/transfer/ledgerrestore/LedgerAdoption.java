package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.tracking.ChainFollower;
import dev.rensa.wallet.transfer.tracking.FollowedChain;
import dev.rensa.wallet.transfer.tracking.ForkFinder;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.math.BigInteger;
import java.util.List;

/** Gives up the wallet's ledger for the ledger that all nodes have, at an operator's request. Thread-safe. */
public final class LedgerAdoption {

    private final Tracker tracker;
    private final TransferWriter writer;
    private final Nodes nodes;
    private final ChainStore chainStore;
    private final LedgerStore store;

    public LedgerAdoption(
            Tracker tracker, TransferWriter writer, Nodes nodes, ChainStore chainStore, LedgerStore store) {
        this.tracker = tracker;
        this.writer = writer;
        this.nodes = nodes;
        this.chainStore = chainStore;
        this.store = store;
    }

    /**
     * Follows the nodes' ledger from now on.
     *
     * @param payAgain whether to pay the final transfers again that the nodes' ledger lacks
     * @param onGivenUp runs as soon as the former ledger is given up, also if this call then fails
     * @return false if a node has the wallet's ledger; nothing changes then
     */
    public boolean adopt(boolean payAgain, Runnable onGivenUp) {
        return tracker.whilePaused(() -> adoptWhilePaused(payAgain, onGivenUp));
    }

    private boolean adoptWhilePaused(boolean payAgain, Runnable onGivenUp) {
        nodes.refresh();
        if (!nodes.usable().isEmpty()) {
            return false;
        }
        CanonicalChain other = nodes.otherLedger().orElseThrow(() -> new NodeUnavailableException(nodes.reasons()));
        StatusView status = other.status();
        if (!nodes.allAnswer() || !status.ready()) {
            throw new NodeUnavailableException(
                    "a node that is down or catching up may have the wallet's ledger: " + nodes.reasons());
        }
        Network network = nodes.requireNetwork();
        boolean stopsAtGap = tracker.changeFollowedChain(network, follower -> {
            if (!isOnlyReplica(network) || !giveUp(follower, other, status, payAgain)) {
                throw new TransferRefusedException(
                        WalletProblem.BUSY, "stop the other replicas, wait for rensa.wallet.lease, and try again");
            }
            onGivenUp.run();
            // Payments at deleted heights stay final, so the wallet refuses the nodes until it has one of their blocks.
            // The first pass skips the deleted blocks. The second pass reads blocks that the nodes keep for longer.
            for (int pass = 0; payAgain && pass < 2 && follower.height() > 0; pass++) {
                follower.catchUp(other, status, true);
            }
            return follower.stopsAtGap();
        });
        store.setDisputed(network.hash(), false);
        nodes.refresh();
        if (nodes.usable().isEmpty()) {
            throw new NodeUnavailableException("the former ledger is given up, and the wallet waits for the new one: "
                    + (stopsAtGap
                            ? "held transfers may be in deleted blocks: add a node with all blocks"
                            : nodes.reasons()));
        }
        return true;
    }

    /** Another replica would go on with the blocks and transfers in its memory. */
    private boolean isOnlyReplica(Network network) {
        return writer.call(
                network.hash(),
                state -> state.leases().holdsChain()
                        && !store.hasReplicaBesides(state.leases().replica()));
    }

    /** Drops the followed blocks that the other ledger lacks. Returns false if nothing was changed. */
    private boolean giveUp(ChainFollower follower, CanonicalChain other, StatusView status, boolean payAgain) {
        FollowedChain recorded = follower.recorded();
        recorded.resume();
        BigInteger work = new BigInteger(status.work());
        if (!payAgain) {
            return recorded.reset(work, ChainResetDetector::endOpenTransfers);
        }
        FollowedBlock fork =
                new ForkFinder(follower.network(), chainStore).find(other, status.height(), recorded.blocks());
        return recorded.commit(fork, List.of(), List.of(), work);
    }
}
