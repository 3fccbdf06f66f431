package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Transfers that have not been checked against the chain since a takeover, or since they recognised a transaction.
 * They may be in blocks that this process has read already. Owned by the writer thread.
 */
public final class UncheckedTransfers {

    /** Signed, and to be compared with the chain. */
    private final Map<TransferId, Transfer> unconfirmed = new LinkedHashMap<>();

    /** Senders whose final transfers are to be compared with the chain. */
    private final Set<PublicKey> senders = new HashSet<>();

    /** Transfers that this process has not compared with every block. A lookup at one node does not make up for that. */
    private final Set<TransferId> unwatched = new HashSet<>();

    public void addUnwatched(Transfer transfer) {
        unwatched.add(transfer.id());
    }

    public boolean isUnwatched(Transfer transfer) {
        return unwatched.contains(transfer.id());
    }

    public void retainUnwatched(Set<TransferId> open) {
        unwatched.retainAll(open);
    }

    public void addSender(PublicKey sender) {
        senders.add(sender);
    }

    public void removeSender(PublicKey sender) {
        senders.remove(sender);
    }

    /** Whether a nonce of this sender that looks free may be that of a lost final transfer. */
    public boolean hasSender(PublicKey sender) {
        return senders.contains(sender);
    }

    public List<PublicKey> senders() {
        return List.copyOf(senders);
    }

    public void add(Transfer transfer) {
        if (transfer.transaction() != null) {
            unconfirmed.put(transfer.id(), transfer);
            addUnwatched(transfer);
        }
    }

    /** It made a step since, or was compared with the chain. */
    public void remove(Transfer transfer) {
        unconfirmed.remove(transfer.id());
    }

    public List<Transfer> unconfirmed() {
        return List.copyOf(unconfirmed.values());
    }

    public boolean isUnconfirmed(Transfer transfer) {
        return unconfirmed.containsKey(transfer.id());
    }
}
