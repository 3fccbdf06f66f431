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
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.fate.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Asks the nodes what has happened to transfers that the followed blocks have not paid. It changes no transfer. For the
 * tracker thread.
 */
final class ChainEvidence {

    private final Network network;
    private final Nodes nodes;
    private final NonceHistory history;
    private final ChainStore store;
    private final ChainFollower follower;

    /** Heights at which nonces were first seen used. They are counted again after a restart, which only delays an end. */
    private final Map<TransferId, Long> usedAt = new HashMap<>();

    private final Set<TransferId> hidden = new HashSet<>();

    /** The transfers of the account that is being checked share one read. */
    private final Map<PublicKey, LongFunction<List<Transaction>>> forgottenNonces = new HashMap<>();

    /** A signed or held transfer, and whether this process has compared every block with it. */
    record Unpaid(Transfer transfer, boolean hasSeenAllBlocks) {}

    record TransferFinding(Transfer transfer, Finding finding) {}

    ChainEvidence(Network network, Nodes nodes, NonceHistory history, ChainStore store, ChainFollower follower) {
        this.network = network;
        this.nodes = nodes;
        this.history = history;
        this.store = store;
        this.follower = follower;
    }

    /** Forgets the transfers that have ended. */
    void retain(Set<TransferId> open) {
        usedAt.keySet().retainAll(open);
        hidden.retainAll(usedAt.keySet());
    }

    /** Whether the nonce of an open transfer was used in a block that no node has. */
    boolean lacksHistory() {
        return !hidden.isEmpty();
    }

    /** Takes transfers of one account, and its view at a followed block. Those that can still be mined have no finding. */
    List<TransferFinding> of(List<Unpaid> transfers, AccountView view, CanonicalChain chain) {
        List<TransferFinding> found = new ArrayList<>();
        List<Unpaid> late = new ArrayList<>();
        forgottenNonces.clear();
        for (Unpaid each : transfers) {
            Transfer transfer = each.transfer();
            if (isUsed(transfer, view.nextNonce())) {
                long since = usedAt.computeIfAbsent(transfer.id(), _ -> view.height());
                if (view.height() - since + 1 >= follower.confirmations() && store.covers(network.hash(), since)) {
                    ofUsedNonce(transfer, chain).ifPresent(found::add);
                }
            } else {
                usedAt.remove(transfer.id());
                if (isPastDeadline(transfer, view)) {
                    late.add(each);
                }
            }
        }
        found.addAll(ofLate(late, view, chain));
        return found;
    }

    private List<TransferFinding> ofLate(List<Unpaid> late, AccountView view, CanonicalChain chain) {
        if (late.isEmpty()) {
            return List.of();
        }
        String sender =
                new Address(network.addressPrefix(), late.getFirst().transfer().sender()).toString();
        long unusedFrom =
                nodes.secondOpinions().highestNonce(sender, view.height()).orElse(Long.MAX_VALUE);
        List<TransferFinding> found = new ArrayList<>();
        for (Unpaid each : late) {
            Transfer transfer = each.transfer();
            boolean isUnused = transfer.nonce() != null && !isUsed(transfer, unusedFrom);
            Optional<TransferFinding> used =
                    isUnused || each.hasSeenAllBlocks() ? Optional.empty() : ofUsedNonce(transfer, chain);
            found.add(used.orElseGet(() -> new TransferFinding(
                    transfer, new Finding.DeadlinePassed(view.height(), each.hasSeenAllBlocks(), isUnused))));
        }
        return found;
    }

    private static boolean isUsed(Transfer transfer, long nextNonce) {
        Long nonce = transfer.nonce();
        return nonce != null && nonce < nextNonce;
    }

    /** The chain must be so far past it that no usual reorganisation brings it back. */
    private boolean isPastDeadline(Transfer transfer, AccountView view) {
        if (transfer.validUntilMillis() != 0) {
            // Assets exist only where each block is final and dated after its parent.
            OptionalLong later = follower.heightAfter(transfer.validUntilMillis());
            return later.isPresent()
                    && view.height() >= later.getAsLong()
                    && store.covers(network.hash(), later.getAsLong());
        }
        long validUntil = transfer.validUntil();
        return validUntil != 0
                && view.height() - follower.confirmations() >= validUntil
                && store.covers(network.hash(), validUntil);
    }

    /** A node's word is not enough, so it is empty until a block shows who has the nonce. */
    private Optional<TransferFinding> ofUsedNonce(Transfer transfer, CanonicalChain chain) {
        try {
            return MinedPosition.of(transfer, chain)
                    .or(() -> payment(transfer))
                    .<Finding>map(place -> new Finding.InBlock(place.transaction(), place.block()))
                    .or(() -> rivalOf(transfer, chain))
                    .map(finding -> new TransferFinding(transfer, finding));
        } catch (UnknownHistoryException e) {
            hidden.add(transfer.id());
            return Optional.of(new TransferFinding(transfer, new Finding.NonceHidden()));
        }
    }

    /** A followed block that pays a transfer, although the best node has named none. */
    private Optional<MinedPosition> payment(Transfer transfer) {
        return transfer.transactions().stream()
                .filter(transfer::isPaidBy)
                .flatMap(each -> followedPositions(each).map(position -> new MinedPosition(each, position)))
                .findFirst();
    }

    /** Present if a final block has another transaction with the transfer's nonce. */
    private Optional<Finding> rivalOf(Transfer transfer, CanonicalChain chain) {
        long nonce = Objects.requireNonNull(transfer.nonce(), "a signed transfer has a nonce");
        if (hasRival(transfer, nonce, transfer.transactions().stream())) {
            return Optional.of(new Finding.NonceUsed(true));
        }
        List<Transaction> stored = forgottenNonces
                .computeIfAbsent(transfer.sender(), history::storedByNonce)
                .apply(nonce);
        boolean isUsed = hasRival(transfer, nonce, stored.stream())
                || hasRival(
                        transfer, nonce, history.findInBlocks(transfer.sender(), nonce, chain, finalHeight()).stream());
        return isUsed ? Optional.of(new Finding.NonceUsed(false)) : Optional.empty();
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
}
