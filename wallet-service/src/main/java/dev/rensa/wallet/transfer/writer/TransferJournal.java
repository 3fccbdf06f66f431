package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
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
import org.jboss.logging.Logger;

/**
 * Applies steps to the open transfers of one network, and commits them in batches. Owned by the writer thread.
 *
 * <p>A step changes memory first. Responses and transactions leave only after the commit. If a commit fails, the whole
 * {@link WriterState} is discarded and reloaded from the store.
 */
public final class TransferJournal {
    private static final Logger LOG = Logger.getLogger(TransferJournal.class);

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

    /** Takes the time that the transfer shows, because lists select periods by ids. */
    public TransferId nextId(long nowMillis) {
        return ids.next(nowMillis);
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
        if (!after.state().isOpen() && after.minedIn() == null && after.transaction() != null) {
            endedSenders.add(after.sender());
        }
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

    /** Gives a transfer a forgotten transaction that was signed for it, uncommitted. The next round finds its block. */
    Transfer adopt(Transfer transfer, Transaction forgotten) {
        LOG.warnf(
                "transfer %s is not paid again: it was signed as transaction %s, which the database did not know",
                transfer.id(), forgotten.id());
        StepKind kind = transfer.isPaidBy(forgotten) ? StepKind.RECOGNISED : StepKind.FOUND_ENDED;
        String cause = kind.cause(forgotten.id() + ", which the database did not know");
        Transfer adopted = step(transfer, transfer.signed(forgotten, now()), Transition.WALLET, cause, true);
        unchecked.add(adopted);
        return adopted;
    }

    /** Shows that a transfer waits for the recovery phase, unless it has a reason already. Does not commit. */
    public Transfer hold(Transfer transfer, String why) {
        return transfer.reasonCode() == null ? hold(transfer, Transfer.RECONCILING, why) : transfer;
    }

    /** Gives a transfer a reason, unless it has that one. Does not commit. */
    public Transfer hold(Transfer transfer, String code, String why) {
        return code.equals(transfer.reasonCode())
                ? transfer
                : step(transfer, transfer.waiting(code, why, now()), "held: " + why);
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
            long forkHeight, List<FollowedBlock> connected, BigInteger bestWork, Income income, BlockEffects effects) {
        store.recordBlocks(
                replica, network, forkHeight, connected, bestWork, income, effects, List.copyOf(uncommitted));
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
