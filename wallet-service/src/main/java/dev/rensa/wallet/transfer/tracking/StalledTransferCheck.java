package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.FailureLog;
import dev.rensa.wallet.transfer.writer.NonceMismatch;
import dev.rensa.wallet.transfer.writer.OpenTransfers;
import dev.rensa.wallet.transfer.writer.Outbox;
import dev.rensa.wallet.transfer.writer.ProgressMonitor;
import dev.rensa.wallet.transfer.writer.Recognition;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Handles transfers that make no progress. It resumes interrupted work, resubmits lost transactions, fills nonce gaps,
 * and ends transfers that can never be mined. Not thread-safe.
 */
final class StalledTransferCheck {

    /** The node counts as unavailable after this many account requests fail in a row. */
    private static final int MAX_UNANSWERED = 3;

    private final TransferWriter writer;
    private final Outbox outbox;
    private final int confirmations;
    private final ProgressMonitor monitor;
    private final FailureLog failures = new FailureLog(StalledTransferCheck.class);

    /**
     * Heights at which nonces were first seen used by others. Counted again after a restart, which only delays an end.
     */
    private final Map<TransferId, Long> displacedAt = new HashMap<>();

    /** Open transfers whose nonces were used in blocks that no node has. */
    private final Set<TransferId> undecided = new HashSet<>();

    /** Accounts whose nonces the own node must confirm in the next check. */
    private final Set<PublicKey> doubted = new HashSet<>();

    private final NonceGapFiller gapFiller = new NonceGapFiller();

    private final AssetReview review;
    private final OverdueTransfers overdue;
    private final Repayments repayments;
    private final UnpaidEvidence evidence;

    StalledTransferCheck(
            TransferWriter writer,
            Assets assets,
            OverdueTransfers overdue,
            Repayments repayments,
            UnpaidEvidence evidence,
            Outbox outbox,
            int confirmations,
            ProgressMonitor monitor) {
        this.review = new AssetReview(writer, assets, repayments::isOwed, monitor);
        this.repayments = repayments;
        this.evidence = evidence;
        this.overdue = overdue;
        this.writer = writer;
        this.outbox = outbox;
        this.confirmations = confirmations;
        this.monitor = monitor;
    }

    /**
     * Checks every account with open transfers. An account that fails is retried in the next round and does not affect
     * the others.
     */
    void checkAll(Network network, CanonicalChain chain, ChainFollower follower) {
        SendersToCheck senders =
                new SendersToCheck(writer, network.hash(), follower.height(), OpenTransfers::busySenders);
        checkEach(network, chain, follower, senders);
        Set<TransferId> open = writer.call(network.hash(), state -> {
            Set<TransferId> ids = state.open().ids();
            state.unchecked().retainUnwatched(ids);
            return ids;
        });
        displacedAt.keySet().retainAll(open);
        undecided.retainAll(displacedAt.keySet());
        evidence.endCheck(open);
        gapFiller.retain(senders.taken(), open);
    }

    boolean lacksHistory() {
        return !undecided.isEmpty();
    }

    /** Checks only the accounts whose transfers should not wait for the next check of all. */
    void checkTroubled(Network network, CanonicalChain chain, ChainFollower follower) {
        checkEach(
                network,
                chain,
                follower,
                new SendersToCheck(writer, network.hash(), follower.height(), OpenTransfers::troubledSenders));
    }

    private void checkEach(Network network, CanonicalChain chain, ChainFollower follower, SendersToCheck senders) {
        if (senders.hasNext(follower.height())) {
            repayments.refresh(network.hash(), chain, monitor);
        }
        int unanswered = 0;
        while (senders.hasNext(follower.height())) {
            PublicKey sender = senders.next();
            monitor.report();
            boolean isExtending = false;
            try {
                AccountView view = chain.account(new Address(network.addressPrefix(), sender).toString());
                // Fast blocks would otherwise put most views ahead of the wallet, and no transfer could end.
                isExtending = true;
                follower.extend(chain, view.height());
                isExtending = false;
                check(network, chain, follower, sender, view);
                unanswered = 0;
            } catch (NodeUnavailableException e) {
                unanswered++;
                if (unanswered == MAX_UNANSWERED) {
                    throw e;
                }
            } catch (RuntimeException e) {
                if (isExtending) {
                    // The blocks may have been committed all the same. The tracker must read its position again.
                    throw e;
                }
                failures.log("could not check the transfers of " + sender + "; retrying in the next round", e);
            }
        }
    }

    private void check(
            Network network, CanonicalChain chain, ChainFollower follower, PublicKey sender, AccountView view) {
        Endings endings = new Endings(new ArrayList<>(), new ArrayList<>());
        boolean isConfirmed = doubted.remove(sender) && evidence.confirms(sender, view);
        outbox.add(writer.call(
                network.hash(), state -> checkQueue(state, network, sender, view, isConfirmed, follower, endings)));
        if (!endings.unwatched().isEmpty()) {
            expireUnwatched(network, chain, sender, view, endings.unwatched());
        }
        // On a shorter chain a gap may be the nonce of a final transfer, which must be paid again instead.
        if (follower.missingBlocks() == 0 && view.height() >= follower.height() && isChecked(network, sender)) {
            unblock(network, chain, sender, view);
        }
        endings.displaced().forEach(transfer -> conclude(network, chain, transfer));
        if (view.height() >= follower.height()) {
            outbox.add(review.review(network.hash(), sender, view, chain::fees));
            repayments.review(network.hash(), sender);
        }
    }

    /**
     * Transfers whose end needs further answers of nodes.
     *
     * @param displaced their nonces are reported as used
     * @param unwatched their deadlines have passed, but a block that was not compared with them may have paid them
     */
    private record Endings(List<Transfer> displaced, List<Transfer> unwatched) {}

    private void expireUnwatched(
            Network network, CanonicalChain chain, PublicKey sender, AccountView view, List<Transfer> overdue) {
        long unusedFrom = evidence.unusedFrom(sender, view.height());
        Predicate<Transfer> isUnused = transfer -> Objects.requireNonNull(transfer.nonce()) >= unusedFrom;
        outbox.add(writer.call(network.hash(), state -> {
            List<Transfer> expired = new ArrayList<>();
            for (Transfer seen : overdue) {
                Transfer current = state.open().current(seen.id());
                if (isUnused.test(seen)
                        && current != null
                        && seen.transactions().equals(current.transactions())
                        && isUnpaid(state, current)) {
                    expired.add(expire(state, current, view));
                }
            }
            expired.removeIf(transfer -> !needsRecord(transfer));
            List<Transfer> records = NonceGapFiller.recordEnds(state, expired, network.minimumFee());
            state.journal().commit();
            return records;
        }));
        overdue.stream().filter(isUnused.negate()).forEach(transfer -> conclude(network, chain, transfer));
    }

    private static Transfer expire(WriterState state, Transfer transfer, AccountView view) {
        String why = "it was valid up to " + deadline(transfer) + "; the chain is at height " + view.height();
        return state.journal().end(transfer, TransferState.EXPIRED, "expired", why);
    }

    private boolean isChecked(Network network, PublicKey sender) {
        return !writer.isShared()
                || writer.call(network.hash(), state -> !state.unchecked().hasSender(sender));
    }

    /** Nodes are asked for their fees only where something is to be paid. */
    private void unblock(Network network, CanonicalChain chain, PublicKey sender, AccountView view) {
        NonceGapFiller.Blockage blockage =
                writer.call(network.hash(), state -> gapFiller.find(state.open().queue(sender), sender, view));
        if (!blockage.isNone()) {
            FeesView fees = chain.fees();
            outbox.add(writer.call(network.hash(), state -> gapFiller.unblock(state, sender, view, blockage, fees)));
        }
    }

    /** Checks again before ending a transfer, because a mined payment must never be reported as replaced. */
    private void conclude(Network network, CanonicalChain chain, Transfer displaced) {
        Optional<MinedPosition> place;
        try {
            place = MinedPosition.of(displaced, chain).or(() -> evidence.payment(displaced));
            if (place.isEmpty() && !evidence.isDisplaced(displaced, chain)) {
                return;
            }
        } catch (UnknownHistoryException e) {
            undecided.add(displaced.id());
            writer.run(network.hash(), state -> markUndecided(state.journal(), displaced.id()));
            return;
        }
        writer.run(network.hash(), state -> {
            Transfer current = state.open().current(displaced.id());
            // A transfer that changed meanwhile has an unchecked transaction. The next round checks it.
            if (current != null && current.version() == displaced.version()) {
                conclude(state, current, place);
                state.journal().commit();
                displacedAt.remove(displaced.id());
            }
        });
    }

    /** It stays open, because a cancellation or another holder of the key may have used its nonce. */
    private static void markUndecided(TransferJournal journal, TransferId id) {
        String code = TrackingProblem.HISTORY_MISSING.code();
        Transfer current = journal.open().current(id);
        if (current != null && current.state().isUnderWay() && !code.equals(current.reasonCode())) {
            String why = "its nonce was used in a block that no node has, so it may be paid: do not pay it again."
                    + " The wallet needs a node with all blocks";
            journal.step(current, current.waiting(code, why, journal.now()), code + ": " + why);
            journal.commit();
        }
    }

    private void conclude(WriterState state, Transfer transfer, Optional<MinedPosition> place) {
        if (!isUnpaid(state, transfer)) {
            return;
        }
        if (place.isPresent()) {
            Node.BlockPosition found = place.get().position();
            Transfer mined = BlockApplier.mined(
                    state.journal(), transfer, place.get().transaction(), found.height(), found.hash());
            // The next round then makes it final. An idle network would bring the next block only much later.
            state.unchecked().add(mined);
        } else if (transfer.order() instanceof Order.Assets assets
                && transfer.isBeingCancelled()
                && !transfer.signing().obstacles().isEmpty()) {
            state.journal()
                    .endRefused(
                            transfer,
                            assets.operations()
                                    .describe(transfer.signing().obstacles().getFirst()));
        } else if (transfer.order() instanceof Order.Coins coins
                && overdue.isExpiring(transfer, state.journal().now())) {
            OverdueTransfers.end(state, transfer, coins);
        } else if (transfer.isBeingCancelled() && state.journal().hasEndedBefore(transfer)) {
            state.journal().endAsBefore(transfer);
        } else if (transfer.isBeingCancelled()) {
            state.journal()
                    .end(
                            transfer,
                            TransferState.REPLACED,
                            TransferReplacements.CANCELLED,
                            "its nonce " + transfer.nonce() + " was used by "
                                    + TransferReplacements.cancellation(transfer));
        } else {
            state.journal()
                    .end(
                            transfer,
                            TransferState.REPLACED,
                            "nonce-used",
                            "a transaction that this wallet did not create used nonce " + transfer.nonce()
                                    + ", so somebody else holds the same key: request this transfer again");
        }
    }

    /** On the writer thread. */
    private List<Transfer> checkQueue(
            WriterState state,
            Network network,
            PublicKey sender,
            AccountView view,
            boolean isConfirmed,
            ChainFollower follower,
            Endings endings) {
        AccountQueue queue = state.open().queue(sender);
        if (!state.leases().holds(sender)) {
            return List.of();
        }
        Recognition recognition = state.recognition();
        recognition.learn(queue, sender, view);
        if (view.height() >= follower.height() && !state.unchecked().hasSender(sender)) {
            queue.mismatch().ifPresent(mismatch -> checkMismatch(state, mismatch, sender, view, isConfirmed));
        }
        List<Transfer> deliver = new ArrayList<>(state.sequencer().sign(recognition.adopt(queue.reserved())));
        List<Transfer> held = recognition.adopt(
                queue.waiting().stream().filter(Transfer::isHeld).toList());
        deliver.addAll(state.sequencer().advance(queue.waiting()));
        // Chain state is used only after the wallet has processed the block that it refers to.
        if (queue.isReconciled()
                && !recognition.catchUp().isInDoubt()
                && follower.hasFollowed(view.height(), view.block())) {
            List<Transfer> expired = new ArrayList<>();
            for (Transfer transfer : queue.underWay()) {
                endIfUnminable(state, transfer, view, follower, endings)
                        .filter(StalledTransferCheck::needsRecord)
                        .ifPresent(expired::add);
            }
            held.forEach(transfer -> endUnpaid(state, transfer, view, follower));
            deliver.addAll(NonceGapFiller.recordEnds(state, expired, network.minimumFee()));
        }
        Set<TransferId> deferred = new HashSet<>(repayments.renew(state, queue, view, follower));
        deferred.addAll(overdue.cancel(state, queue, view));
        queue.underWay().stream()
                .filter(transfer -> !deferred.contains(transfer.id()) && isMissing(transfer, view))
                .forEach(deliver::add);
        return deliver.stream().distinct().toList();
    }

    private void checkMismatch(
            WriterState state, NonceMismatch mismatch, PublicKey sender, AccountView view, boolean isConfirmed) {
        boolean isFar = state.open().queue(sender).isFarBehind(view);
        if (isFar) {
            doubted.add(sender);
        }
        if (isFar && !isConfirmed) {
            mismatch.hold(state, sender);
        } else {
            mismatch.check(state, sender, view);
        }
    }

    /** Coins leave a cancellation on the chain when their time is over. A lost payment's account may be unknown there. */
    private static boolean needsRecord(Transfer expired) {
        return expired.order() instanceof Order.Assets && !LostTransfer.REASON.equals(expired.reasonCode());
    }

    /** Whether a node may lack its transaction. */
    private static boolean isMissing(Transfer transfer, AccountView view) {
        Long nonce = transfer.nonce();
        return nonce != null
                && nonce >= view.nextNonce()
                && (isSigned(transfer) || nonce >= view.pendingNextNonce() || isReplacement(transfer));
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
                && !transfer.signing().former().isEmpty()
                && transfer.signing().former().stream()
                        .allMatch(former -> former instanceof AssetTransaction
                                || former.fee().mon() < transaction.fee().mon());
    }

    /**
     * Not mined, and the chain is so far past it that no usual reorganisation brings it back.
     *
     * @return the transfer if it has expired now
     */
    private Optional<Transfer> endIfUnminable(
            WriterState state, Transfer transfer, AccountView view, ChainFollower follower, Endings endings) {
        Long nonce = transfer.nonce();
        if (nonce == null) {
            return Optional.empty();
        }
        if (nonce >= view.nextNonce()) {
            displacedAt.remove(transfer.id());
            if (!isPastDeadline(state, transfer, view, follower)
                    || repayments.isOwed(transfer)
                    || !isUnpaid(state, transfer)) {
                return Optional.empty();
            }
            if (state.unchecked().isUnwatched(transfer)) {
                endings.unwatched().add(transfer);
                return Optional.empty();
            }
            return Optional.of(expire(state, transfer, view));
        }
        long since = displacedAt.computeIfAbsent(transfer.id(), id -> view.height());
        if (view.height() - since + 1 >= confirmations && state.recognition().covers(since)) {
            endings.displaced().add(transfer);
        }
        return Optional.empty();
    }

    /** Held, and the chain passed the last height at which anybody could have paid it. */
    private void endUnpaid(WriterState state, Transfer held, AccountView view, ChainFollower follower) {
        if (isPastDeadline(state, held, view, follower) && isUnpaid(state, held)) {
            state.journal()
                    .end(
                            held,
                            TransferState.EXPIRED,
                            "expired",
                            "it was restored from a backup, was valid up to " + deadline(held)
                                    + ", and no block up to height " + view.height() + " pays it");
        }
    }

    private static String deadline(Transfer transfer) {
        return switch (transfer.order()) {
            case Order.Coins _ -> "height " + transfer.validUntil();
            case Order.Assets _ ->
                Instant.ofEpochMilli(transfer.validUntilMillis()).toString();
        };
    }

    private boolean isPastDeadline(WriterState state, Transfer transfer, AccountView view, ChainFollower follower) {
        if (transfer.validUntilMillis() != 0) {
            // Assets exist only where each block is final and dated after its parent.
            OptionalLong later = follower.heightAfter(transfer.validUntilMillis());
            return later.isPresent()
                    && view.height() >= later.getAsLong()
                    && state.recognition().covers(later.getAsLong());
        }
        long validUntil = transfer.validUntil();
        return validUntil != 0
                && view.height() - confirmations >= validUntil
                && state.recognition().covers(validUntil);
    }

    /** A transfer ends unpaid only if no unknown transaction was signed for it. Otherwise it gets that transaction. */
    private static boolean isUnpaid(WriterState state, Transfer transfer) {
        state.recognition().refresh();
        return !state.recognition().adopt(List.of(transfer)).isEmpty();
    }
}
