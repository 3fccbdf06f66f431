package dev.rensa.wallet.transfer;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.ChainReader;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.NodeUnavailableException;
import dev.rensa.wallet.node.UnknownHistoryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Handles transfers that make no progress. It resumes interrupted work, resubmits lost transactions, fills nonce gaps,
 * and ends transfers that can never be mined. Not thread-safe.
 */
final class StalledTransferCheck {

    /** The node counts as unavailable after this many account requests fail in a row. */
    private static final int MAX_UNANSWERED = 3;

    private final TransferWriter writer;
    private final Consumer<List<Transfer>> broadcaster;
    private final int confirmations;
    private final Heartbeat heartbeat;
    private final FailureLog failures = new FailureLog(StalledTransferCheck.class);

    /**
     * Heights at which nonces were first seen used by others. Counted again after a restart, which only delays an end.
     */
    private final Map<TransferId, Long> displacedAt = new HashMap<>();

    private final NonceGapFiller gapFiller = new NonceGapFiller();

    StalledTransferCheck(
            TransferWriter writer, Consumer<List<Transfer>> broadcaster, int confirmations, Heartbeat heartbeat) {
        this.writer = writer;
        this.broadcaster = broadcaster;
        this.confirmations = confirmations;
        this.heartbeat = heartbeat;
    }

    /**
     * Checks every lane with open transfers. A lane that fails is retried in the next round and does not affect the
     * others.
     */
    void lookAfterAll(Network network, ChainReader chain, ChainFollower follower) {
        List<PublicKey> senders = WriterReplies.await(writer.with(network.hash(), Ledger::busySenders));
        lookAfter(network, chain, follower, senders);
        Set<TransferId> open = WriterReplies.await(writer.with(network.hash(), Ledger::openIds));
        displacedAt.keySet().retainAll(open);
        gapFiller.retain(senders, open);
    }

    /** Checks only the lanes that are in doubt, whose transfers should not wait for the next check of all. */
    void lookAfterDoubted(Network network, ChainReader chain, ChainFollower follower) {
        lookAfter(network, chain, follower, WriterReplies.await(writer.with(network.hash(), Ledger::doubtedSenders)));
    }

    private void lookAfter(Network network, ChainReader chain, ChainFollower follower, List<PublicKey> senders) {
        int unanswered = 0;
        for (PublicKey sender : senders) {
            heartbeat.beat();
            try {
                lookAfter(network, chain, follower, sender);
                unanswered = 0;
            } catch (UnknownHistoryException e) {
                // A node that joined from a snapshot cannot tell whether they were paid.
                failures.log("transfers of " + sender + " keep their state: " + e.getMessage());
            } catch (NodeUnavailableException e) {
                unanswered++;
                if (unanswered == MAX_UNANSWERED) {
                    throw e;
                }
            } catch (RuntimeException e) {
                failures.log("could not check the transfers of " + sender + "; retrying in the next round", e);
            }
        }
    }

    private void lookAfter(Network network, ChainReader chain, ChainFollower follower, PublicKey sender) {
        AccountView view = chain.account(new Address(network.addressPrefix(), sender).toString());
        List<Transfer> displaced = new ArrayList<>();
        broadcaster.accept(WriterReplies.await(
                writer.with(network.hash(), ledger -> lane(ledger, sender, view, follower, displaced))));
        // On a shorter chain a gap may be the nonce of a final transfer, which must be paid again instead.
        if (follower.missingBlocks() == 0 && view.height() >= follower.height() && isChecked(network, sender)) {
            unblock(network, chain, sender, view);
        }
        displaced.forEach(transfer -> conclude(network, chain, transfer));
    }

    private boolean isChecked(Network network, PublicKey sender) {
        return !writer.isShared()
                || WriterReplies.await(writer.with(
                        network.hash(), ledger -> !ledger.unchecked().hasSender(sender)));
    }

    /** Nodes are asked for their fees only where something is to be paid. */
    private void unblock(Network network, ChainReader chain, PublicKey sender, AccountView view) {
        NonceGapFiller.Blockage blockage = WriterReplies.await(
                writer.with(network.hash(), ledger -> gapFiller.find(ledger.lane(sender), sender, view)));
        if (!blockage.isNone()) {
            FeesView fees = chain.fees();
            broadcaster.accept(WriterReplies.await(
                    writer.with(network.hash(), ledger -> gapFiller.unblock(ledger, sender, view, blockage, fees))));
        }
    }

    /** Checks again before ending a transfer, because a mined payment must never be reported as replaced. */
    private void conclude(Network network, ChainReader chain, Transfer displaced) {
        Optional<MinedPosition> place = MinedPosition.of(displaced, chain);
        WriterReplies.await(writer.with(network.hash(), ledger -> {
            Transfer current = ledger.current(displaced.id());
            // A transfer that changed meanwhile has an unchecked transaction. The next round checks it.
            if (current != null && current.version() == displaced.version()) {
                conclude(ledger, current, place);
                ledger.commit();
                displacedAt.remove(displaced.id());
            }
            return true;
        }));
    }

    private static void conclude(Ledger ledger, Transfer transfer, Optional<MinedPosition> place) {
        if (!isUnpaid(ledger, transfer)) {
            return;
        }
        if (place.isPresent()) {
            Node.BlockPosition found = place.get().position();
            BlockEntry.mined(ledger, transfer, place.get().transaction(), found.height(), found.hash());
        } else if (transfer.isBeingCancelled()) {
            ledger.end(
                    transfer,
                    TransferState.REPLACED,
                    TransferReplacements.CANCELLED,
                    "its nonce " + transfer.nonce() + " was used by a payment of 1 mon to its own account");
        } else {
            ledger.end(
                    transfer,
                    TransferState.REPLACED,
                    "nonce-used",
                    "a transaction that this wallet did not create used nonce " + transfer.nonce()
                            + ", so somebody else holds the same key: request this transfer again");
        }
    }

    /** On the writer thread. */
    private List<Transfer> lane(
            Ledger ledger, PublicKey sender, AccountView view, ChainFollower follower, List<Transfer> displaced) {
        Lane lane = ledger.lane(sender);
        if (!ledger.holds(sender)) {
            return List.of();
        }
        Recognition recognition = ledger.recognition();
        recognition.learn(lane, sender, view);
        if (view.height() >= follower.height() && !ledger.unchecked().hasSender(sender)) {
            lane.doubt().ifPresent(doubt -> doubt.check(ledger, sender, view));
        }
        List<Transfer> deliver = new ArrayList<>(ledger.sign(recognition.adopt(ledger, lane.reserved())));
        List<Transfer> held = recognition.adopt(
                ledger, lane.waiting().stream().filter(Transfer::isHeld).toList());
        deliver.addAll(ledger.advance(lane.waiting()));
        // Chain state is used only after the wallet has processed the block that it refers to.
        if (lane.isCertain() && follower.hasFollowed(view.height(), view.block())) {
            lane.underWay().forEach(transfer -> endDead(ledger, transfer, view, displaced));
            held.forEach(transfer -> endUnpaid(ledger, transfer, view));
            ledger.commit();
        }
        for (Transfer transfer : lane.underWay()) {
            Long nonce = transfer.nonce();
            if (nonce != null
                    && nonce >= view.nextNonce()
                    && (isSigned(transfer) || nonce >= view.pendingNextNonce() || isReplacement(transfer))) {
                deliver.add(transfer);
            }
        }
        return deliver.stream().distinct().toList();
    }

    private static boolean isSigned(Transfer transfer) {
        return transfer.state() == TransferState.SIGNED;
    }

    /**
     * Whether it replaces an earlier transaction. The account view does not show which one a node has, and a node that
     * was down may still have the earlier one. A replacement is therefore resubmitted until it is mined.
     */
    private static boolean isReplacement(Transfer transfer) {
        Transaction transaction = transfer.transaction();
        return transaction != null
                && !transfer.former().isEmpty()
                && transfer.former().stream()
                        .allMatch(
                                former -> former.fee().mon() < transaction.fee().mon());
    }

    /** Not mined, and the chain is so far past it that no usual reorganisation brings it back. */
    private void endDead(Ledger ledger, Transfer transfer, AccountView view, List<Transfer> displaced) {
        Long nonce = transfer.nonce();
        long validUntil = transfer.validUntil();
        if (nonce == null) {
            return;
        }
        if (nonce >= view.nextNonce()) {
            displacedAt.remove(transfer.id());
            if (isExpired(ledger, transfer, view)) {
                ledger.end(
                        transfer,
                        TransferState.EXPIRED,
                        "expired",
                        "it was valid up to height " + validUntil + "; the chain is at height " + view.height());
            }
            return;
        }
        long since = displacedAt.computeIfAbsent(transfer.id(), id -> view.height());
        if (view.height() - since + 1 >= confirmations && ledger.recognition().covers(since)) {
            displaced.add(transfer);
        }
    }

    /** Held, and the chain passed the last height at which anybody could have paid it. */
    private void endUnpaid(Ledger ledger, Transfer held, AccountView view) {
        long validUntil = held.order().validUntil();
        if (isExpired(ledger, held, view)) {
            ledger.end(
                    held,
                    TransferState.EXPIRED,
                    "expired",
                    "it was restored from a backup, was valid up to height " + validUntil
                            + ", and no block up to height " + view.height() + " pays it");
        }
    }

    private boolean isExpired(Ledger ledger, Transfer transfer, AccountView view) {
        long validUntil = transfer.validUntil();
        return validUntil != 0
                && view.height() - confirmations >= validUntil
                && ledger.recognition().covers(validUntil)
                && isUnpaid(ledger, transfer);
    }

    /** A transfer ends unpaid only if no unknown transaction was signed for it. Otherwise it gets that transaction. */
    private static boolean isUnpaid(Ledger ledger, Transfer transfer) {
        ledger.recognition().refresh();
        return !ledger.recognition().adopt(ledger, List.of(transfer)).isEmpty();
    }
}
