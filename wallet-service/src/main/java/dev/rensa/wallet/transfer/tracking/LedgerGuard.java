package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.wallet.node.LedgerCheck;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.ReconciliationStore;
import java.util.Optional;

/**
 * Keeps a wallet with final payments on its ledger. Validators that have lost their volumes can begin a second ledger
 * with the same genesis. A restored ledger shares a block with the wallet, and a second one shares none.
 * Thread-safe.
 */
final class LedgerGuard implements LedgerCheck {

    private final ReconciliationStore store;
    private final int confirmations;

    LedgerGuard(ReconciliationStore store, int confirmations) {
        this.store = store;
        this.confirmations = confirmations;
    }

    /** Whether only an operator may give up the stored ledger. */
    boolean protects(Network network) {
        return !network.development()
                && store.paymentBlockUpTo(network.hash(), tipHeight(network) - network.confirmations(confirmations) + 1)
                        .filter(block -> block.height() > 0)
                        .isPresent();
    }

    /** Idempotency keys count per network, so a repeated request would be paid again on another one. */
    @Override
    public boolean admits(BlockHash network) {
        return store.served()
                .filter(served -> !served.equals(network))
                .flatMap(served -> store.paymentBlockUpTo(served, Long.MAX_VALUE))
                .isEmpty();
    }

    /** Searches by halves between the headers that the node has deleted and those that differ. */
    @Override
    public Verdict judge(Network network, Node node, long nodeHeight) {
        if (network.development()) {
            return Verdict.ACCEPTED;
        }
        boolean differs = false;
        boolean hasDeleted = false;
        long low = 0;
        long high = Math.min(nodeHeight, tipHeight(network));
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

    /** A node never deletes an account's nonce, so it still shows that a final transfer is missing. */
    private boolean hasUsedNonces(Network network, Node node, long nodeHeight) {
        return store.latestNonces(network.hash(), nodeHeight).entrySet().stream()
                .allMatch(used -> {
                    String sender = new Address(network.addressPrefix(), used.getKey()).toString();
                    return node.account(sender).nextNonce() > used.getValue();
                });
    }

    private long tipHeight(Network network) {
        return store.followedUpTo(network.hash(), Long.MAX_VALUE)
                .map(FollowedBlock::height)
                .orElse(0L);
    }

    /** The wallet keeps only the first and the latest blocks. Its payments name some between them. */
    private FollowedBlock knownUpTo(BlockHash network, long height) {
        FollowedBlock followed = store.followedUpTo(network, height).orElse(new FollowedBlock(0, network));
        return followed.height() == height
                ? followed
                : store.paymentBlockUpTo(network, height)
                        .filter(paid -> paid.height() > followed.height())
                        .orElse(followed);
    }
}
