package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.LedgerCheck;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Keeps a wallet with final payments on its ledger. Validators that have lost their volumes can begin a second ledger
 * with the same genesis. A restored ledger shares a block with the wallet, and a second ledger shares none.
 * Thread-safe.
 */
public final class LedgerGuard implements LedgerCheck {

    private static final Logger LOG = Logger.getLogger(LedgerGuard.class);

    private final ChainStore chainStore;
    private final LedgerStore store;
    private final int confirmations;

    public LedgerGuard(ChainStore chainStore, LedgerStore store, int confirmations) {
        this.chainStore = chainStore;
        this.store = store;
        this.confirmations = confirmations;
    }

    /** Whether only an operator may give up the stored ledger. */
    boolean protects(Network network) {
        return !network.development()
                && chainStore
                        .paymentBlockUpTo(
                                network.hash(),
                                chainStore.followedHeight(network.hash()) - network.confirmations(confirmations) + 1)
                        .filter(block -> block.height() > 0)
                        .isPresent();
    }

    /** Idempotency keys count per network, so a repeated request would be paid again on another network. */
    @Override
    public boolean admits(BlockHash network) {
        return store.served()
                .filter(served -> !served.equals(network))
                .flatMap(served -> chainStore.paymentBlockUpTo(served, Long.MAX_VALUE))
                .isEmpty();
    }

    /**
     * Finds a shared block by binary search, above the headers that the node has pruned and below those that differ.
     */
    @Override
    public Verdict judge(Network network, Node node, long nodeHeight) {
        if (network.development()) {
            return Verdict.ACCEPTED;
        }
        boolean differs = false;
        boolean hasDeleted = false;
        long low = 0;
        long high = Math.min(nodeHeight, chainStore.followedHeight(network.hash()));
        for (long asked = high; low < high; asked = low + (high - low + 1) / 2) {
            FollowedBlock known = knownUpTo(network.hash(), asked);
            if (known.height() <= low) {
                low = asked;
                continue;
            }
            try {
                if (node.hashAt(known.height()).equals(Optional.of(known.hash()))) {
                    store.setDisputed(network.hash(), false);
                    return Verdict.ACCEPTED;
                }
                differs = true;
                high = known.height() - 1;
            } catch (BelowBaseException e) {
                hasDeleted = true;
                low = asked;
            }
        }
        if (!protects(network)) {
            return Verdict.ACCEPTED;
        }
        // A second ledger deletes its old headers too, and then contradicts nothing any more.
        if (hasDeleted && !differs && !store.isDisputed(network.hash()) && hasUsedNonces(network, node, nodeHeight)) {
            return Verdict.PRESUMED;
        }
        return differs || hasDeleted ? Verdict.OTHER : Verdict.UNPROVEN;
    }

    /** Pruning keeps an account's nonce, so the nonce still shows whether a final transfer is missing. */
    private boolean hasUsedNonces(Network network, Node node, long nodeHeight) {
        return chainStore.latestNonces(network.hash(), nodeHeight).entrySet().stream()
                .allMatch(used -> {
                    String sender = new Address(network.addressPrefix(), used.getKey()).toString();
                    return node.account(sender).nextNonce() > used.getValue();
                });
    }

    /** The wallet keeps only the first and the latest blocks. Stored payments name some blocks in between. */
    private FollowedBlock knownUpTo(BlockHash network, long height) {
        FollowedBlock followed = chainStore.followedUpTo(network, height).orElse(new FollowedBlock(0, network));
        return followed.height() == height
                ? followed
                : chainStore
                        .paymentBlockUpTo(network, height)
                        .filter(paid -> paid.height() > followed.height())
                        .orElse(followed);
    }

    /** Remembers the followed network for {@link #admits}. */
    public void noteServed(Network network) {
        Optional<BlockHash> served = network.development() ? Optional.empty() : Optional.of(network.hash());
        if (!store.served().equals(served)) {
            store.setServed(served);
        }
    }

    /** Remembers that the nodes have another ledger. Nodes without a block have begun no ledger yet. */
    public void noteDispute(Nodes nodes) {
        try {
            if (nodes.otherLedger().filter(other -> other.status().height() > 0).isPresent()) {
                store.setDisputed(nodes.requireNetwork().hash(), true);
            }
        } catch (NodeUnavailableException | DatabaseException e) {
            LOG.debugf("the next round notes the other ledger: %s", e.getMessage());
        }
    }
}
