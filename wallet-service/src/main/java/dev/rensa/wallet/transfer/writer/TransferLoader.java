package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Claims accounts for this replica, and loads their open transfers from the store. Owned by the writer thread. */
public final class TransferLoader {

    /** How long this replica keeps an unused account. */
    private static final long IDLE_MILLIS = 300_000;

    private final TransferJournal journal;
    private final AccountLeases leases;
    private final TransferStore store;

    TransferLoader(TransferJournal journal, AccountLeases leases, TransferStore store) {
        this.journal = journal;
        this.leases = leases;
        this.store = store;
    }

    /** Loads the open transfers of all accounts that this replica holds. */
    void loadAll() {
        store.open(journal.network(), leases.replica()).forEach(this::load);
    }

    /** Claims those of the accounts that are free, and loads their open transfers. */
    public void claim(Collection<PublicKey> senders) {
        load(leases.claim(senders));
    }

    /** Renews the lease, takes over free accounts, and releases accounts that are empty and idle. */
    void renewLease() {
        load(leases.renew());
        leases.release(journal.open().removeIdle(journal.now() - IDLE_MILLIS));
    }

    /** Loads and returns the requests that other replicas accepted for accounts held here. */
    List<Transfer> loadForeignRequests() {
        List<Transfer> foreign = store.requested(journal.network(), leases.replica()).stream()
                .filter(transfer -> journal.open().current(transfer.id()) == null)
                .toList();
        foreign.forEach(journal.open()::add);
        return foreign;
    }

    /**
     * Marks all transfers for a check against the chain. Call it when the list of followed blocks was replaced without
     * undoing the old blocks.
     */
    public void markAllUnchecked() {
        if (leases.isShared()) {
            journal.open().all().forEach(journal.unchecked()::add);
            journal.open().senders().stream().filter(leases::holds).forEach(journal.unchecked()::addSender);
        }
    }

    private void load(Set<PublicKey> senders) {
        store.open(journal.network(), senders).forEach(this::load);
        if (leases.isShared()) {
            senders.forEach(journal.unchecked()::addSender);
        }
    }

    private void load(Transfer transfer) {
        journal.open().add(transfer);
        // An earlier process may have skipped blocks.
        journal.unchecked().addUnwatched(transfer);
        if (leases.isShared()) {
            journal.unchecked().add(transfer);
            journal.unchecked().addSender(transfer.sender());
        }
    }
}
