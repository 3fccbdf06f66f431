package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The position of a transfer's transaction on the canonical chain. */
record MinedPosition(Transaction transaction, Node.BlockPosition position) {

    FollowedBlock block() {
        return new FollowedBlock(position.height(), position.hash());
    }

    /**
     * Looks up each paying transaction, and skips those that only consume the nonce.
     *
     * @throws UnknownHistoryException if one of them may be in a block that no node has
     */
    static Optional<MinedPosition> of(Transfer transfer, CanonicalChain chain) {
        Set<Long> usedUp = noncesUsedUp(transfer, chain);
        @Nullable UnknownHistoryException unknown = null;
        for (Transaction transaction : transfer.transactions()) {
            if (!transfer.isPaidBy(transaction) || usedUp.contains(transaction.nonce())) {
                continue;
            }
            try {
                Optional<Node.BlockPosition> found = chain.blockOf(transaction.id());
                if (found.isPresent()) {
                    return Optional.of(new MinedPosition(transaction, found.get()));
                }
            } catch (UnknownHistoryException e) {
                if (!isNonceFree(transaction, chain)) {
                    unknown = e;
                }
            }
        }
        if (unknown != null) {
            throw unknown;
        }
        return Optional.empty();
    }

    /** Nonces with which a payment to the own account was mined: no other transaction has them on this chain. */
    private static Set<Long> noncesUsedUp(Transfer transfer, CanonicalChain chain) {
        Set<Long> usedUp = new HashSet<>();
        for (Transaction transaction : transfer.transactions()) {
            if (!transfer.isPaidBy(transaction) && isMined(transaction, chain)) {
                usedUp.add(transaction.nonce());
            }
        }
        return usedUp;
    }

    private static boolean isMined(Transaction transaction, CanonicalChain chain) {
        try {
            return chain.blockOf(transaction.id()).isPresent();
        } catch (UnknownHistoryException e) {
            return false;
        }
    }

    /** Every node knows account states. A transaction whose nonce is not used yet is in no block. */
    private static boolean isNonceFree(Transaction transaction, CanonicalChain chain) {
        String sender = new Address(chain.status().addressPrefix(), transaction.sender()).toString();
        return chain.account(sender).nextNonce() <= transaction.nonce();
    }
}
