package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.writer.NonceMismatch;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a signed transfer is known to be unpaid. A node's word is not enough, because the client pays again
 * when it hears that. For the tracker thread.
 */
final class UnpaidEvidence {

    private final Network network;
    private final Nodes nodes;
    private final NonceLookup search;
    private final ReconciliationStore reconciliation;
    private final ChainFollower follower;

    UnpaidEvidence(
            Network network,
            Nodes nodes,
            NonceLookup search,
            ReconciliationStore reconciliation,
            ChainFollower follower) {
        this.network = network;
        this.nodes = nodes;
        this.search = search;
        this.reconciliation = reconciliation;
        this.follower = follower;
    }

    /** The lowest nonce that no node reports as used; above all nonces while too few nodes answer. */
    long unusedFrom(PublicKey sender, long height) {
        return nodes.secondOpinions().highestNonce(address(sender), height).orElse(Long.MAX_VALUE);
    }

    /** Whether the own node reports about as many used nonces as a view. */
    boolean confirms(PublicKey sender, AccountView view) {
        return nodes.secondOpinions().ownNonce(address(sender)).stream()
                .anyMatch(own -> view.nextNonce() - own <= NonceMismatch.MAX_UNCONFIRMED);
    }

    /** A followed block that pays a transfer, although the best node has named none. */
    Optional<MinedPosition> payment(Transfer transfer) {
        return transfer.transactions().stream()
                .filter(transfer::isPaidBy)
                .flatMap(each -> followedPositions(each).map(position -> new MinedPosition(each, position)))
                .findFirst();
    }

    /** Call it after each check of all accounts. */
    void endCheck(Set<TransferId> open) {
        search.endCheck(open);
    }

    /**
     * Whether a final block has another transaction with the transfer's nonce.
     *
     * @throws UnknownHistoryException if it may be in a block that no node has
     */
    boolean isDisplaced(Transfer transfer, CanonicalChain chain) {
        long nonce = Objects.requireNonNull(transfer.nonce(), "a signed transfer has a nonce");
        return hasRival(transfer, nonce, transfer.transactions().stream())
                || hasRival(transfer, nonce, reconciliation.unknown(network.hash(), transfer.sender()).stream())
                || hasRival(transfer, nonce, search.find(transfer, nonce, chain, finalHeight()).stream());
    }

    private boolean hasRival(Transfer transfer, long nonce, Stream<Transaction> candidates) {
        return candidates
                .filter(each -> each.nonce() == nonce)
                .filter(each -> !transfer.transactions().contains(each) || !transfer.isPaidBy(each))
                .flatMap(this::followedPositions)
                .anyMatch(position -> position.height() <= finalHeight());
    }

    private Stream<Node.BlockPosition> followedPositions(Transaction transaction) {
        return nodes.secondOpinions()
                .positionsOf(transaction.id())
                .filter(position -> follower.isCanonical(position.height(), position.hash()));
    }

    private long finalHeight() {
        return follower.height() - follower.confirmations() + 1;
    }

    private String address(PublicKey account) {
        return new Address(network.addressPrefix(), account).toString();
    }
}
