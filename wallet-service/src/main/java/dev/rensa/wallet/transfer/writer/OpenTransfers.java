package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Open transfers by id, by each of their transactions, and in their senders' queues. Owned by the writer thread. */
public final class OpenTransfers {

    private final Map<PublicKey, AccountQueue> queues = new HashMap<>();

    /** All queues that are not at rest, and some that are. Rounds read only these, however many accounts have paid. */
    private final Map<PublicKey, AccountQueue> recent = new HashMap<>();

    private final Map<TransferId, Transfer> byId = new LinkedHashMap<>();
    private final Map<TransactionId, TransferId> byTransaction = new HashMap<>();

    private int lines;

    /** Every deadline counts as passed until a node has reported the time. */
    private long ledgerMillis = Long.MAX_VALUE;

    public void setLedgerTime(long millis) {
        ledgerMillis = millis;
    }

    /** Adds a transfer if it is open. */
    public void add(Transfer transfer) {
        if (!transfer.state().isOpen()) {
            return;
        }
        queue(transfer.sender()).add(transfer);
        if (byId.put(transfer.id(), transfer) == null) {
            lines += transfer.order().lines();
        }
        transfer.transactions().forEach(transaction -> byTransaction.put(transaction.id(), transfer.id()));
    }

    void remove(Transfer transfer) {
        queue(transfer.sender()).remove(transfer);
        if (byId.remove(transfer.id()) != null) {
            lines -= transfer.order().lines();
        }
        transfer.transactions().forEach(transaction -> byTransaction.remove(transaction.id()));
    }

    /** A sender's queue, created when there is none. */
    public AccountQueue queue(PublicKey sender) {
        return recent.computeIfAbsent(
                sender, _ -> queues.computeIfAbsent(sender, _ -> new AccountQueue(() -> ledgerMillis)));
    }

    /** The queues that are not at rest. Whoever changes a queue gets it from {@link #queue} in the same command. */
    public Map<PublicKey, AccountQueue> active() {
        recent.values().removeIf(AccountQueue::isAtRest);
        return Collections.unmodifiableMap(recent);
    }

    /** The transfer that an open one waits for, or that one itself. */
    public Transfer firstOf(Transfer transfer) {
        return queue(transfer.sender()).head().orElse(transfer);
    }

    /** The senders of all queues. */
    List<PublicKey> senders() {
        return List.copyOf(queues.keySet());
    }

    /** Senders that have transfers which are not final yet, or a nonce mismatch. */
    public List<PublicKey> busySenders() {
        return active().entrySet().stream()
                .filter(queue -> !queue.getValue().isEmpty()
                        || queue.getValue().mismatch().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The troubled senders, and those that still have one of some transfers open. */
    public Set<PublicKey> sendersBusySince(Set<TransferId> listed) {
        Set<PublicKey> senders = new HashSet<>(troubledSenders());
        listed.stream().map(byId::get).filter(Objects::nonNull).forEach(transfer -> senders.add(transfer.sender()));
        return senders;
    }

    /** Senders with a nonce mismatch, or with an asset transaction that was refused or replaced. */
    public List<PublicKey> troubledSenders() {
        return active().entrySet().stream()
                .filter(queue -> queue.getValue().needsAttention())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** For each account that has one, the transfer that its others wait for. */
    public List<Transfer> heads() {
        return active().values().stream()
                .filter(queue -> !queue.isEmpty())
                .flatMap(queue -> queue.head().stream())
                .toList();
    }

    /** Whether an account waits because the wallet has not found some of its transactions. */
    public boolean hasUnexplainedNonces() {
        return active().values().stream()
                .anyMatch(queue ->
                        queue.mismatch().filter(NonceMismatch::isUnexplained).isPresent());
    }

    public int heldCount() {
        return active().values().stream().mapToInt(AccountQueue::heldCount).sum();
    }

    /** Removes queues that are empty and that nobody has paid from since; returns their senders. */
    List<PublicKey> removeIdle(long sinceMillis) {
        List<PublicKey> idle = queues.entrySet().stream()
                .filter(queue -> queue.getValue().isEmpty() && queue.getValue().isIdleSince(sinceMillis))
                .map(Map.Entry::getKey)
                .toList();
        idle.forEach(queues::remove);
        idle.forEach(recent::remove);
        return idle;
    }

    /** Clears the cached account states. */
    public void resetQueues() {
        queues.clear();
        recent.clear();
        byId.values().forEach(transfer -> queue(transfer.sender()).add(transfer));
    }

    public @Nullable Transfer current(TransferId id) {
        return byId.get(id);
    }

    /** Those of these transfers that still wait for a nonce. */
    List<Transfer> requested(List<TransferId> ids) {
        return ids.stream()
                .map(byId::get)
                .filter(transfer -> transfer != null && transfer.state() == TransferState.REQUESTED)
                .toList();
    }

    public Optional<Transfer> find(TransactionId transaction) {
        return Optional.ofNullable(byTransaction.get(transaction)).map(byId::get);
    }

    public Collection<Transfer> all() {
        return List.copyOf(byId.values());
    }

    public Set<TransferId> ids() {
        return Set.copyOf(byId.keySet());
    }

    public int count() {
        return byId.size();
    }

    /** The same, but each operation on assets counts, because it takes as much memory as a transfer. */
    int lines() {
        return lines;
    }
}
