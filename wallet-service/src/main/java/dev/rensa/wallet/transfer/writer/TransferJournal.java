package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.transfer.Findings;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.step.StepKind;
import java.math.BigInteger;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Applies steps to the open transfers of one network, and commits them in batches. Owned by the writer thread.
 *
 * <p>A step changes memory first. Responses and transactions leave only after the commit. If a commit fails, the whole
 * {@link WriterState} is discarded and reloaded from the store.
 */
public final class TransferJournal {
    /** Reason of a repeated request that had ended unpaid before the database lost it. */
    public static final String ENDED_BEFORE = "ended-before";

    private final BlockHash network;
    private final TransferStore store;
    private final ReplicaId replica;
    private final TransferId.Source ids;
    private final Clock clock;
    private final CommitListeners listeners;
    private final OpenTransfers open = new OpenTransfers();
    private final UncheckedTransfers unchecked = new UncheckedTransfers();
    private final List<Transition> uncommitted = new ArrayList<>();
    private final ForeignSpending foreignSpending = new ForeignSpending();

    /** Senders with transfers that ended although their transactions may have been sent. */
    private final Set<PublicKey> endedSenders;

    TransferJournal(
            BlockHash network,
            TransferStore store,
            ReplicaId replica,
            TransferId.Source ids,
            Clock clock,
            CommitListeners listeners) {
        this.network = network;
        this.store = store;
        this.replica = replica;
        this.ids = ids;
        this.clock = clock;
        this.listeners = listeners;
        this.endedSenders = new HashSet<>(store.endedSenders(network));
    }

    public BlockHash network() {
        return network;
    }

    public long now() {
        return clock.millis();
    }

    public TransferId nextId() {
        return ids.next(now());
    }

    public OpenTransfers open() {
        return open;
    }

    public UncheckedTransfers unchecked() {
        return unchecked;
    }

    /** Cleared by each commit. */
    ForeignSpending foreignSpending() {
        return foreignSpending;
    }

    /** Finds a transfer that ended unmined by its transaction. Only senders with such transfers are checked. */
    public Optional<Transfer> findEnded(Transaction transaction) {
        return endedSenders.contains(transaction.sender())
                ? store.findEnded(network, transaction.id())
                : Optional.empty();
    }

    /** Adds the first steps of new transfers to the next commit. */
    void addRequests(List<Transition> requested) {
        uncommitted.addAll(requested);
    }

    /** Changes memory; {@link #commit()} makes it durable. */
    public Transfer step(Transfer before, Transfer after, String cause) {
        return step(before, after, Transition.WALLET, cause);
    }

    /** The same, on behalf of an actor. */
    public Transfer step(Transfer before, Transfer after, String actor, String cause) {
        return step(before, after, actor, cause, false);
    }

    private Transfer step(Transfer before, Transfer after, String actor, String cause, boolean recognises) {
        unchecked.remove(before);
        open.remove(before);
        open.add(after);
        Transaction earlier = before.transaction();
        boolean same = Objects.equals(earlier, after.transaction());
        uncommitted.add(new Transition(
                after,
                actor,
                cause,
                same ? null : earlier,
                null,
                same && Objects.equals(before.nonce(), after.nonce()),
                recognises));
        return after;
    }

    /** Gives a transfer an unknown transaction that was signed for it, uncommitted. The next round finds its block. */
    void adopt(Transfer transfer, Transaction found) {
        StepKind kind = transfer.isPaidBy(found) ? StepKind.RECOGNISED : StepKind.FOUND_ENDED;
        String cause = kind.cause(found.id() + ", which the database did not know");
        unchecked.add(step(transfer, transfer.signed(found, now()), Transition.WALLET, cause, true));
    }

    /**
     * Ends an unmined transfer without committing. The next transfer reuses its nonce, because the chain allows no
     * gaps.
     */
    public Transfer end(Transfer transfer, TransferState end, String code, String detail) {
        return end(transfer, end, Transition.WALLET, code, detail);
    }

    /** The same, on behalf of an actor. */
    Transfer end(Transfer transfer, TransferState end, String actor, String code, String detail) {
        Transfer ended = close(transfer, end, actor, code, detail);
        Long nonce = ended.nonce();
        if (nonce != null && end != TransferState.REPLACED) {
            open.queue(transfer.sender()).free(nonce);
        }
        return ended;
    }

    /** Ends a transfer of assets whose nonce the wallet has used up, because the ledger refused its operations. */
    public void endRefused(Transfer transfer, Rejection why) {
        close(transfer, TransferState.FAILED, Transition.WALLET, why.reason().code(), why.detail());
    }

    /** Ends a transfer whose nonce the wallet has used up, because its time was over. */
    public void endOverdue(Transfer transfer, String detail) {
        close(transfer, TransferState.EXPIRED, Transition.WALLET, "expired", detail);
    }

    /** Whether the transaction that cancels a transfer is one that the database had forgotten. */
    public boolean hasEndedBefore(Transfer transfer) {
        return lastDetail(transfer, StepKind.FOUND_ENDED).isPresent();
    }

    /** Ends such a transfer. Its nonce is used up. */
    public void endAsBefore(Transfer transfer) {
        close(
                transfer,
                TransferState.FAILED,
                Transition.WALLET,
                ENDED_BEFORE,
                "this request had ended unpaid before the wallet's database went back: use a new key to pay it");
    }

    private Transfer close(Transfer transfer, TransferState end, String actor, String code, String detail) {
        if (transfer.transaction() != null) {
            endedSenders.add(transfer.sender());
        }
        boolean isLost = !code.equals(Transfer.NETWORK_RESET)
                && !transfer.isGapFiller()
                && (transfer.state() == TransferState.FINAL || store.wasFinal(transfer.id()));
        String reason = isLost ? LostTransfer.REASON : code;
        String why = isLost
                ? "the chain lost this payment, and it was not paid again: "
                        + lastDetail(transfer, StepKind.GIVEN_UP).orElse(detail)
                : detail;
        return step(transfer, transfer.ended(end, reason, why, now()), actor, reason + ": " + why);
    }

    private Optional<String> lastDetail(Transfer transfer, StepKind kind) {
        return store.history(transfer.id()).reversed().stream()
                .map(TransferEvent::cause)
                .filter(kind::matches)
                .findFirst()
                .map(kind::detailOf);
    }

    /** Makes all steps durable at once. */
    public void commit() {
        if (!uncommitted.isEmpty()) {
            store.record(replica, List.copyOf(uncommitted));
            committed();
        }
    }

    /** Makes all steps durable together with the blocks that caused them. */
    public void commit(
            long forkHeight, List<FollowedBlock> connected, BigInteger bestWork, Income income, Findings findings) {
        store.recordBlocks(
                replica, network, forkHeight, connected, bestWork, income, findings, List.copyOf(uncommitted));
        committed();
    }

    /** Writes a payout and its transfers, which accepts them. */
    void commitPayout(PayoutStore payouts, Payout payout, List<Transition> requested) {
        payouts.insert(replica, payout, requested);
        foreignSpending.clear();
    }

    private void committed() {
        listeners.committed(List.copyOf(uncommitted));
        uncommitted.clear();
        foreignSpending.clear();
    }
}
