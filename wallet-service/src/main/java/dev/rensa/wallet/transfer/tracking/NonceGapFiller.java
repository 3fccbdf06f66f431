package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Fills nonce gaps with transactions that pay nobody, so that later transfers can be mined. It also raises the fees of
 * these fillers and of cancellations. Only clients raise the fees of payments. Runs on the writer thread.
 */
final class NonceGapFiller {

    /** Blocks that a transaction may wait before more is offered. */
    private static final int MAX_WAIT_BLOCKS = 3;

    /** How soon the transactions are to be mined, as nodes name it. */
    private static final String URGENCY = "next";

    private static final Logger LOG = Logger.getLogger(NonceGapFiller.class);

    /** Gaps seen in the last round: one that is still there in the next does not close by itself. */
    private final Map<PublicKey, Set<Long>> gapsBefore = new HashMap<>();

    /** Heights at which current transactions were first seen waiting. A restart only delays a raise. */
    private final Map<TransferId, Offer> offers = new HashMap<>();

    private record Offer(TransactionId transaction, long height) {}

    /**
     * The reasons why an account is blocked.
     *
     * @param gaps nonces that no transfer had in two rounds
     * @param stalled whether a transaction that only uses up a nonce was refused, or waits for too long
     */
    record Blockage(Set<Long> gaps, boolean stalled) {
        boolean isNone() {
            return gaps.isEmpty() && !stalled;
        }
    }

    /** Forgets all other accounts and transfers. */
    void retain(List<PublicKey> senders, Set<TransferId> open) {
        gapsBefore.keySet().retainAll(senders);
        offers.keySet().retainAll(open);
    }

    /** Examines an account, once per round. */
    Blockage find(AccountQueue queue, PublicKey sender, AccountView view) {
        Set<Long> gaps = new HashSet<>(queue.gaps(view));
        Set<Long> before = gapsBefore.getOrDefault(sender, Set.of());
        gapsBefore.put(sender, gaps);
        Set<Long> lasting = new HashSet<>(gaps);
        lasting.retainAll(before);
        return new Blockage(lasting, !stalled(queue, view).isEmpty());
    }

    private List<Transfer> stalled(AccountQueue queue, AccountView view) {
        return queue.underWay().stream()
                .filter(NonceGapFiller::onlyUsesNonce)
                .filter(transfer -> isStalled(transfer, view))
                .toList();
    }

    /**
     * Whether it was rejected, or has the next nonce and has waited too long. A higher fee does not help while earlier
     * nonces are unmined.
     */
    private boolean isStalled(Transfer transfer, AccountView view) {
        Transaction transaction = transfer.transaction();
        if (transaction == null || transaction.nonce() < view.nextNonce()) {
            return false;
        }
        if (transfer.reasonCode() != null || transaction.nonce() > view.nextNonce()) {
            return transfer.reasonCode() != null;
        }
        Offer offer = offers.get(transfer.id());
        if (offer == null || !offer.transaction().equals(transaction.id())) {
            offers.put(transfer.id(), new Offer(transaction.id(), view.height()));
            return false;
        }
        return view.height() - offer.height() >= MAX_WAIT_BLOCKS;
    }

    private static boolean onlyUsesNonce(Transfer transfer) {
        return transfer.isGapFiller() || transfer.isBeingCancelled();
    }

    /** Fills the gaps and raises the fees; returns what is to be delivered. */
    List<Transfer> unblock(WriterState state, PublicKey sender, AccountView view, Blockage blockage, FeesView fees) {
        AccountQueue queue = state.open().queue(sender);
        List<Transfer> deliver = new ArrayList<>();
        for (Transfer transfer : stalled(queue, view)) {
            raise(state, queue, transfer, view, fees).ifPresent(deliver::add);
        }
        state.journal().commit();
        deliver.addAll(fill(state, queue, sender, view, blockage.gaps(), fees));
        return deliver;
    }

    private static Optional<Transfer> raise(
            WriterState state, AccountQueue queue, Transfer transfer, AccountView view, FeesView fees) {
        long requiredFee = requiredFee(fees);
        long maxFee = maxFee(fees, view, queue.reservedForOthers(transfer, view.nextNonce()));
        long least = TransferReplacements.leastFee(transfer);
        if (requiredFee <= transfer.competingFee()) {
            return Optional.empty();
        }
        if (least > maxFee) {
            LOG.debugf(
                    "nodes require %s mon for transfer %s, which offers %s; the limit is %s",
                    requiredFee, transfer.id(), transfer.competingFee(), maxFee);
            return Optional.empty();
        }
        Amount fee = Amount.ofMon(Math.clamp(requiredFee, least, maxFee));
        Order cancellation = transfer.offeredOrder().cancelling(transfer.sender(), fee);
        try {
            return Optional.of(state.sequencer()
                    .signReplacement(
                            transfer,
                            cancellation,
                            Transition.WALLET,
                            "the fee was raised to " + fee + " because the transaction was not mined"));
        } catch (VaultLockedException e) {
            LOG.debugf("transfer %s waits until the vault is unlocked", transfer.id());
        } catch (VaultException e) {
            LOG.warn("the fee of transfer " + transfer.id() + " could not be raised", e);
        }
        return Optional.empty();
    }

    private static List<Transfer> fill(
            WriterState state,
            AccountQueue queue,
            PublicKey sender,
            AccountView view,
            Set<Long> lasting,
            FeesView fees) {
        List<Transition> fillers = new ArrayList<>();
        Optional<Transfer> later = Stream.concat(queue.underWay().stream(), queue.waiting().stream())
                .findFirst();
        List<Long> gaps = later.isEmpty()
                ? List.of()
                : queue.gaps(view).stream().filter(lasting::contains).toList();
        for (long gap : gaps) {
            long maxFee = maxFee(fees, view, queue.reservedMon(view.nextNonce()));
            Amount fee = Amount.ofMon(Math.max(fees.minimumFee(), Math.min(requiredFee(fees), maxFee)));
            LOG.warnf("filling nonce gap %s of %s", gap, sender);
            queue.free(gap);
            fillers.add(new Transition(
                    filler(state.journal(), later.orElseThrow(), null, fee),
                    Transition.WALLET,
                    "fills a nonce gap that blocks later transfers of this account",
                    null));
        }
        return state.sequencer().acceptAndSign(fillers);
    }

    /**
     * Uses up the nonces of expired transfers with fillers that have their marks, and commits. The chain then shows that
     * these requests have ended. A database that has gone back would otherwise give a repeated one a new deadline.
     */
    static void recordEnds(WriterState state, List<Transfer> expired, Amount fee) {
        List<Transition> fillers = new ArrayList<>();
        for (Transfer ended : expired) {
            fillers.add(new Transition(
                    filler(state.journal(), ended, ended.request().mark(), fee),
                    Transition.WALLET,
                    "uses up the nonce of the expired transfer " + ended.id(),
                    null));
        }
        state.sequencer().acceptAndSign(fillers);
    }

    /**
     * A transfer that only uses up a free nonce of another transfer's account.
     *
     * @param mark null for one of its own
     */
    private static Transfer filler(TransferJournal journal, Transfer other, @Nullable Hash mark, Amount fee) {
        Account from = new Account(other.wallet(), other.payer().account(), other.sender(), journal.now(), null);
        // A holder of assets may have no mon to send.
        Order order = switch (other.order()) {
            case Order.Coins _ -> Order.Coins.selfPayment(other.sender(), fee, 0);
            case Order.Assets _ -> Order.Assets.empty(fee);
        };
        long now = journal.now();
        TransferId id = journal.nextId(now);
        Transfer transfer = Transfer.requested(
                id,
                new TransferRequest(journal.network(), from, order, null, "", Transition.WALLET),
                mark == null ? Marks.of(other.wallet(), null, id) : mark,
                Transfer.GAP_FILLER,
                now);
        journal.open().add(transfer);
        return transfer;
    }

    /** The estimated fee of a transfer without a memo that should be mined soon. */
    static long requiredFee(FeesView fees) {
        return fees.estimates().stream()
                .filter(estimate -> estimate.urgency().equals(URGENCY))
                .mapToLong(FeesView.FeeEstimateView::transferFee)
                .reduce(fees.minimumFee(), Math::max);
    }

    /** As much as the account has left beside its other transfers, up to the limit. */
    private static long maxFee(FeesView fees, AccountView view, long reservedMon) {
        long limit = TransferReplacements.maxOwnFee(fees.minimumFee());
        return Math.min(limit, view.balance() - Math.min(view.balance(), reservedMon) - 1);
    }
}
