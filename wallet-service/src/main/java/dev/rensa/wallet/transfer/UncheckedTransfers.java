package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Transfers that have not been checked against the chain since a takeover, or since they recognised a transaction.
 * They may be in blocks that this process has read already. Owned by the writer thread.
 */
final class UncheckedTransfers {

    /** Signed, and to be compared with the chain. */
    private final Map<TransferId, Transfer> unconfirmed = new LinkedHashMap<>();

    /** Senders whose final transfers are to be compared with the chain. */
    private final Set<PublicKey> senders = new HashSet<>();

    void addSender(PublicKey sender) {
        senders.add(sender);
    }

    void removeSender(PublicKey sender) {
        senders.remove(sender);
    }

    /** Whether a nonce of this sender that looks free may be that of a lost final transfer. */
    boolean hasSender(PublicKey sender) {
        return senders.contains(sender);
    }

    List<PublicKey> senders() {
        return List.copyOf(senders);
    }

    void add(Transfer transfer) {
        if (transfer.transaction() != null) {
            unconfirmed.put(transfer.id(), transfer);
        }
    }

    /** It made a step since, or was compared with the chain. */
    void remove(Transfer transfer) {
        unconfirmed.remove(transfer.id());
    }

    List<Transfer> unconfirmed() {
        return List.copyOf(unconfirmed.values());
    }

    boolean isUnconfirmed(Transfer transfer) {
        return unconfirmed.containsKey(transfer.id());
    }
}
