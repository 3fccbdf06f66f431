package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.FailureLog;
import dev.rensa.wallet.transfer.writer.OpenTransfers;
import dev.rensa.wallet.transfer.writer.Outbox;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles transfers that make no progress. It resumes interrupted work, resubmits lost transactions, fills nonce gaps,
 * and passes on the evidence about transfers that may never be mined. Not thread-safe.
 */
final class StalledTransferCheck {

    /** The node counts as unavailable after this many account requests fail in a row. */
    private static final int MAX_UNANSWERED = 3;

    private final RecoveryPhase phase;
    private final NonceHistory history;
    private final TransferWriter writer;
    private final Outbox outbox;

    private final Task monitor;
    private final FailureLog failures = new FailureLog(StalledTransferCheck.class);

    private final NonceGapFiller gapFiller = new NonceGapFiller();

    private final AssetReview review;
    private final OverdueTransfers overdue;
    private final LostPayments lostPayments;
    private final ChainEvidence evidence;

    StalledTransferCheck(
            TransferWriter writer,
            Assets assets,
            OverdueTransfers overdue,
            LostPayments lostPayments,
            ChainEvidence evidence,
            Outbox outbox,
            Task monitor,
            NonceHistory history,
            RecoveryPhase phase) {
        this.phase = phase;
        this.history = history;
        this.review = new AssetReview(writer, assets, lostPayments::isOwed, monitor);
        this.lostPayments = lostPayments;
        this.evidence = evidence;
        this.overdue = overdue;
        this.writer = writer;
        this.outbox = outbox;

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
        evidence.retain(open);
        history.retain(senders.taken());
        gapFiller.retain(senders.taken(), open);
    }

    /** Submits again what one node has accepted a round ago, and no block has. No node is asked, because it could lie. */
    void repeatLate(Network network) {
        outbox.add(outbox.copies().late(sent -> writer.call(network.hash(), state -> underWay(state, sent))));
    }

    /** After a restore of the ledger, {@link #resubmit} decides the order. On the writer thread. */
    private List<Transfer> underWay(WriterState state, List<Transfer> sent) {
        if (!phase.allows(RecoveryNeed.SUBMISSION)) {
            return List.of();
        }
        return sent.stream()
                .flatMap(each -> Stream.ofNullable(state.open().current(each.id())))
                .filter(each -> each.state().isUnderWay())
                .filter(each -> state.leases().holds(each.sender()))
                .toList();
    }

    boolean lacksHistory() {
        return evidence.lacksHistory();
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
            lostPayments.refresh(network.hash(), chain, monitor);
        }
        history.beginCheck();
        int unanswered = 0;
        while (senders.hasNext(follower.height())) {
            PublicKey sender = senders.next();
            monitor.alive();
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
        Questions questions = writer.call(network.hash(), state -> resume(state, sender, view, chain, follower));
        questions.unexplained().ifPresent(nonce -> history.explain(sender, nonce, view, chain, follower.height()));
        List<ChainEvidence.TransferFinding> found = evidence.of(questions.unpaid(), view, chain);
        writer.run(network.hash(), state -> {
            if (state.leases().holds(sender)) {
                conclude(state, network, found);
                resubmit(state, network, sender, view, follower, questions.sent());
            }
        });
        // On a shorter chain a gap may be the nonce of a final transfer, which must be paid again instead.
        if (follower.missingBlocks() == 0 && view.height() >= follower.height() && isChecked(network, sender)) {
            unblock(network, chain, sender, view);
        }
        if (view.height() >= follower.height()) {
            if (phase.allows(RecoveryNeed.SUBMISSION)) {
                outbox.add(review.review(network.hash(), sender, view, chain::fees));
            }
            lostPayments.review(network.hash(), sender);
        }
    }

    /**
     * What the nodes must be asked about an account.
     *
     * @param unexplained a nonce whose transaction the wallet lacks
     * @param sent the transfers that this check has just signed
     */
    private record Questions(OptionalLong unexplained, List<ChainEvidence.Unpaid> unpaid, Set<TransferId> sent) {}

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

    /** Signs what has waited. On the writer thread. */
    private Questions resume(
            WriterState state, PublicKey sender, AccountView view, CanonicalChain chain, ChainFollower follower) {
        if (!state.leases().holds(sender)) {
            return new Questions(OptionalLong.empty(), List.of(), Set.of());
        }
        AccountQueue queue = state.open().queue(sender);
        state.nonceSync().apply(sender, view);
        OptionalLong unexplained =
                view.height() >= follower.height() && !state.unchecked().hasSender(sender)
                        ? history.unexplainedNonce(state, sender, view, chain)
                        : OptionalLong.empty();
        List<Transfer> signed =
                new ArrayList<>(state.sequencer().signAndCommit(state.verdicts().signable(queue.reserved())));
        List<Transfer> held = state.verdicts()
                .signable(queue.waiting().stream().filter(Transfer::isHeld).toList());
        if (queue.isReconciled() && follower.hasFollowed(view.height(), view.block())) {
            held = releaseOverdue(state, held);
        }
        signed.addAll(state.sequencer().advance(queue.waiting()));
        outbox.add(signed);
        List<ChainEvidence.Unpaid> unpaid = new ArrayList<>();
        // Chain state is used only after the wallet has processed the block that it refers to.
        if (queue.isReconciled() && follower.hasFollowed(view.height(), view.block())) {
            queue.underWay()
                    .forEach(each -> unpaid.add(
                            new ChainEvidence.Unpaid(each, !state.unchecked().isUnwatched(each))));
            // No block is skipped while a transfer is held.
            held.forEach(each -> unpaid.add(new ChainEvidence.Unpaid(each, true)));
        }
        return new Questions(
                unexplained, unpaid, signed.stream().map(Transfer::id).collect(Collectors.toSet()));
    }

    /**
     * Releases the held transfers of coins whose time is over, and returns the others. The original wallet pays them no
     * more, and no block or own node has them. They are signed as cancellations, because their last valid height may be
     * a year away. On the writer thread.
     */
    private List<Transfer> releaseOverdue(WriterState state, List<Transfer> held) {
        long now = state.journal().now();
        List<Transfer> kept = new ArrayList<>();
        for (Transfer transfer : held) {
            if (transfer.isOverdue(now) && phase.allows(RecoveryNeed.EVERYTHING)) {
                state.journal()
                        .step(transfer, transfer.released(now), "released: its time is over, and it was not paid");
            } else {
                kept.add(transfer);
            }
        }
        return kept;
    }

    /** A transfer that has got another transaction since its evidence waits for the next check. On the writer thread. */
    private void conclude(WriterState state, Network network, List<ChainEvidence.TransferFinding> found) {
        List<Transfer> expired = new ArrayList<>();
        for (ChainEvidence.TransferFinding each : found) {
            Transfer current = state.open().current(each.transfer().id());
            if (current != null
                    && current.minedIn() == null
                    && current.transactions().equals(each.transfer().transactions())) {
                Optional.of(state.verdicts().conclude(current, each.finding()))
                        .filter(StalledTransferCheck::needsRecord)
                        .ifPresent(expired::add);
            }
        }
        NonceGapFiller.recordEnds(state, expired, network.minimumFee());
    }

    /** On the writer thread. */
    private void resubmit(
            WriterState state,
            Network network,
            PublicKey sender,
            AccountView view,
            ChainFollower follower,
            Set<TransferId> sent) {
        AccountQueue queue = state.open().queue(sender);
        Set<TransferId> skipped = new HashSet<>(sent);
        skipped.addAll(lostPayments.renew(state, queue, view, follower));
        skipped.addAll(overdue.cancel(state, queue, view));
        // The node may claim a transaction that it has dropped, and a restart forgets which ones only it has got.
        boolean isDoubted = network.isQuorum()
                && outbox.copies().doubts(queue.underWay(), state.journal().now());
        outbox.add(queue.underWay().stream()
                .filter(transfer -> !skipped.contains(transfer.id()) && (isDoubted || isMissing(transfer, view)))
                .toList());
    }

    /** Coins leave a cancellation on the chain when their time is over. A lost payment's account may be unknown there. */
    private static boolean needsRecord(Transfer ended) {
        return ended.state() == TransferState.EXPIRED
                && ended.nonce() != null
                && ended.order() instanceof Order.Assets
                && !LostTransfer.REASON.equals(ended.reasonCode());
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
}
