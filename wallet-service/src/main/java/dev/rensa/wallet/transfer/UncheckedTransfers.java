package dev.rensa.wallet.transfer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Transfers that have not been checked against the chain since a takeover, or since they recognised a transaction.
 * They may be in blocks that this process has read already. Owned by the writer thread.
 */
final class UncheckedTransfers {

    /** Signed, and to be compared with the chain. */
    private final Map<TransferId, Transfer> unconfirmed = new LinkedHashMap<>();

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
