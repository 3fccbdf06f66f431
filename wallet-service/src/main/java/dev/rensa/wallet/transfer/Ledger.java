package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.VaultException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.received.Income;
import java.math.BigInteger;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All open transfers of one network, in memory as in the store. Owned by the writer thread.
 *
 * <p>Steps change memory first and are committed in batches. Responses and transactions leave only after the commit. If
 * a commit fails, the ledger is discarded and reloaded from the store.
 */
final class Ledger {

    /** How long an unused lane stays held. */
    private static final long IDLE_LANE_MILLIS = 300_000;

    private static final System.Logger LOG = System.getLogger(Ledger.class.getName());

    private final BlockHash network;
    private final TransferStore store;
    private final HeldLanes heldLanes;
    private final Signer signer;
    private final TransferId.Source ids;
    private final Clock clock;
    private final OutcomeCounts outcomeCounts;

    private final OpenTransfers open = new OpenTransfers();
    private final List<Transition> uncommitted = new ArrayList<>();

    /** Senders with transfers that ended although their transactions may have been sent. */
    private final Set<PublicKey> endedSenders;

    private final Admission admission;
    private final Recognition recognition;
    private final UncheckedTransfers unchecked = new UncheckedTransfers();

    private Ledger(
            BlockHash network,
            TransferStore store,
            ReconciliationStore reconciliation,
            HeldLanes heldLanes,
            Signer signer,
            TransferId.Source ids,
            Clock clock,
            OutcomeCounts outcomeCounts) {
        this.network = network;
        this.store = store;
        this.heldLanes = heldLanes;
        this.endedSenders = new HashSet<>(store.endedSenders(network));
        this.signer = signer;
        this.ids = ids;
        this.clock = clock;
        this.outcomeCounts = outcomeCounts;
        this.recognition = new Recognition(network, reconciliation, signer);
        this.admission = new Admission(this, store);
    }

    /** Reads what is open in the lanes that this process holds. */
    static Ledger load(
            BlockHash network,
            TransferStore store,
            ReconciliationStore reconciliation,
            HeldLanes heldLanes,
            Signer signer,
            TransferId.Source ids,
            Clock clock,
            OutcomeCounts outcomeCounts) {
        Ledger ledger = new Ledger(network, store, reconciliation, heldLanes, signer, ids, clock, outcomeCounts);
        store.open(network, heldLanes.replica()).forEach(ledger::takeIn);
        return ledger;
    }

    /** Takes lanes if they are free, with what is open in them. */
    void claim(Collection<PublicKey> senders) {
        takeIn(heldLanes.claim(senders));
    }

    boolean holds(PublicKey sender) {
        return heldLanes.holds(sender);
    }

    /**
     * Renews the lease, claims free lanes, and loads requests that other replicas accepted for held lanes. Releases
     * lanes that were empty in this call and the previous one. Returns the transfers to submit.
     */
    List<Transfer> tend() {
        if (!heldLanes.isShared()) {
            return List.of();
        }
        takeIn(heldLanes.tend());
        heldLanes.release(open.forgetIdle(now() - IDLE_LANE_MILLIS));
        return takeRequested();
    }

    /** Requests that other replicas accepted for lanes of ours. */
    List<Transfer> takeRequested() {
        if (!heldLanes.isShared()) {
            return List.of();
        }
        List<Transfer> foreign = store.requested(network, heldLanes.replica()).stream()
                .filter(transfer -> open.current(transfer.id()) == null)
                .toList();
        foreign.forEach(open::add);
        return advance(foreign);
    }

    /** Whether this process records the followed blocks. */
    boolean keepsChain() {
        return heldLanes.keepsChain();
    }

    /** The name under which this process holds its lanes. */
    ReplicaId replica() {
        return heldLanes.replica();
    }

    /**
     * Marks the transfers of all lanes for a check against the chain. The list of followed blocks was replaced without undoing
     * the old blocks.
     */
    void doubtAll() {
        if (heldLanes.isShared()) {
            open.all().forEach(unchecked::add);
            open.senders().stream().filter(this::holds).forEach(unchecked::addSender);
        }
    }

    /** Transfers that came from another replica, or were tracked on a previous list of blocks. */
    UncheckedTransfers unchecked() {
        return unchecked;
    }

    /** Finds a transfer that ended unmined by its transaction. Only senders with such transfers are checked. */
    Optional<Transfer> findEnded(Transaction transaction) {
        return endedSenders.contains(transaction.sender())
                ? store.findEnded(network, transaction.id())
                : Optional.empty();
    }

    Recognition recognition() {
        return recognition;
    }

    Admission admission() {
        return admission;
    }

    /** The open transfer that has a nonce. */
    Optional<Transfer> holderOf(PublicKey sender, long nonce) {
        return lane(sender).holderOf(nonce);
    }

    private void takeIn(Set<PublicKey> senders) {
        for (PublicKey sender : senders) {
            store.open(network, sender).forEach(this::takeIn);
            if (heldLanes.isShared()) {
                unchecked.addSender(sender);
            }
        }
    }

    private void takeIn(Transfer transfer) {
        open.add(transfer);
        if (heldLanes.isShared()) {
            unchecked.add(transfer);
            unchecked.addSender(transfer.sender());
        }
    }

    BlockHash network() {
        return network;
    }

    int openCount() {
        return open.count();
    }

    Optional<Transfer> find(TransactionId transaction) {
        return open.find(transaction);
    }

    Collection<Transfer> open() {
        return open.all();
    }

    Set<TransferId> openIds() {
        return open.ids();
    }

    /** Senders that have transfers which are not mined yet. */
    List<PublicKey> busySenders() {
        return open.busySenders();
    }

    List<PublicKey> doubtedSenders() {
        return open.doubtedSenders();
    }

    int heldCount() {
        return open.heldCount();
    }

    Lane lane(PublicKey sender) {
        return open.lane(sender);
    }

    /** Takes a new transfer into its lane, without committing. */
    void add(Transfer requested) {
        open.add(requested);
    }

    /** Writes a payout and its transfers, which accepts them. */
    void commitPayout(PayoutStore payouts, Payout payout, List<Transition> requested) {
        payouts.insert(heldLanes.replica(), payout, requested);
        admission.committed();
    }

    TransferId nextId() {
        return ids.next(now());
    }

    /** Writes new transfers with the steps that are possible at once. Returns the signed ones. */
    List<Transfer> commitRequested(List<Transition> requested) {
        uncommitted.addAll(requested);
        return advance(requested.stream().map(Transition::after).toList());
    }

    /**
     * Assigns nonces and signs in one commit, before anything is sent. Transfers wait while an unknown transaction may
     * pay them.
     */
    List<Transfer> advance(List<Transfer> requested) {
        List<Transfer> ready = requested.stream()
                .filter(each -> holds(each.sender()) && !each.isHeld())
                .filter(each -> lane(each.sender()).isCertain() || each.kind().equals(Transfer.GAP_FILLER))
                .toList();
        List<Transfer> reserved = new ArrayList<>();
        for (Transfer transfer : recognition.adopt(this, ready)) {
            long nonce = lane(transfer.sender()).takeNonce();
            reserved.add(step(transfer, transfer.reserved(nonce, now()), "assigned nonce " + nonce));
        }
        return sign(reserved);
    }

    /** Gives a transfer an unknown transaction that was signed for it, uncommitted. The next round finds its block. */
    void adopt(Transfer transfer, Transaction found) {
        String cause = "recognised as " + found.id() + ", which the database did not know";
        unchecked.add(step(transfer, transfer.signed(found, now()), Transition.WALLET, cause, true));
    }

    /** Another transaction for the nonce of a signed transfer, uncommitted. */
    Transfer resign(Transfer transfer, Order order, String actor, String cause) {
        Transaction transaction = signer.sign(transfer, order);
        return step(transfer, transfer.signed(transaction, now()), actor, cause + ", signed as " + transaction.id());
    }

    /** Signs transfers that have their nonce; the bytes are durable when this returns. */
    List<Transfer> sign(List<Transfer> reserved) {
        List<Transfer> signed = new ArrayList<>(reserved.size());
        Map<TransferId, Transaction> ready = signer.signAll(reserved);
        for (Transfer transfer : reserved) {
            try {
                Transaction transaction = Objects.requireNonNullElseGet(
                        ready.get(transfer.id()), () -> signer.sign(transfer, transfer.order()));
                signed.add(step(transfer, transfer.signed(transaction, now()), "signed as " + transaction.id()));
            } catch (VaultLockedException e) {
                // It keeps its nonce and is signed after the vault is unlocked.
                LOG.log(System.Logger.Level.DEBUG, "transfer {0} waits until the vault is unlocked", transfer.id());
            } catch (VaultException e) {
                end(transfer, TransferState.FAILED, "key-unavailable", String.valueOf(e.getMessage()));
            }
        }
        commit();
        return signed;
    }

    /**
     * Ends an unmined transfer without committing. The next transfer reuses its nonce, because the chain allows no
     * gaps.
     */
    Transfer end(Transfer transfer, TransferState end, String code, String detail) {
        return end(transfer, end, Transition.WALLET, code, detail);
    }

    /** The same, on behalf of an actor. */
    Transfer end(Transfer transfer, TransferState end, String actor, String code, String detail) {
        Transfer ended = step(transfer, transfer.ended(end, code, detail, now()), actor, code + ": " + detail);
        Long nonce = ended.nonce();
        if (ended.transaction() != null) {
            endedSenders.add(ended.sender());
        }
        if (nonce != null && end != TransferState.REPLACED) {
            lane(transfer.sender()).free(nonce);
        }
        return ended;
    }

    /** Changes memory; {@link #commit()} makes it durable. */
    Transfer step(Transfer before, Transfer after, String cause) {
        return step(before, after, Transition.WALLET, cause);
    }

    /** The same, on behalf of an actor. */
    Transfer step(Transfer before, Transfer after, String actor, String cause) {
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

    /** Makes all steps durable at once. */
    void commit() {
        if (!uncommitted.isEmpty()) {
            store.record(heldLanes.replica(), List.copyOf(uncommitted));
            committed();
        }
    }

    /** Makes all steps durable together with the blocks that brought them. */
    void commit(long forkHeight, List<FollowedBlock> connected, BigInteger bestWork, Income income, Findings findings) {
        store.recordBlocks(
                heldLanes.replica(),
                network,
                forkHeight,
                connected,
                bestWork,
                income,
                findings,
                List.copyOf(uncommitted));
        committed();
    }

    private void committed() {
        outcomeCounts.count(uncommitted);
        uncommitted.clear();
        admission.committed();
    }

    /** Forgets the state of all accounts, because their chain is gone. */
    void forgetLanes() {
        open.forgetLanes();
    }

    @Nullable
    Transfer current(TransferId id) {
        return open.current(id);
    }

    /** Those of these transfers that still wait for a nonce. */
    List<Transfer> requested(List<TransferId> ids) {
        return ids.stream()
                .map(open::current)
                .filter(Objects::nonNull)
                .filter(transfer -> transfer.state() == TransferState.REQUESTED)
                .toList();
    }

    long now() {
        return clock.millis();
    }
}
