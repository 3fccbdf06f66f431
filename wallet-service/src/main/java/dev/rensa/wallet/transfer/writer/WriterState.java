package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.TransferStore;
import java.util.function.BooleanSupplier;

/** Everything that the writer thread holds in memory for one network. A failed commit discards it as a whole. */
public record WriterState(
        TransferJournal journal,
        AccountLeases leases,
        TransferLoader loader,
        Recognition recognition,
        TransferAdmission admission,
        TransferSequencer sequencer) {

    /** Loads the open transfers of the accounts that this replica holds. */
    static WriterState load(
            TransferJournal journal,
            AccountLeases leases,
            TransferStore store,
            ReconciliationStore reconciliation,
            Signer signer,
            BooleanSupplier usesSubstitute) {
        Recognition recognition = new Recognition(journal, reconciliation, signer, usesSubstitute);
        RefundLimit refunds = new RefundLimit(journal.network(), reconciliation);
        TransferLoader loader = new TransferLoader(journal, leases, store);
        loader.loadAll();
        return new WriterState(
                journal,
                leases,
                loader,
                recognition,
                new TransferAdmission(journal, leases, recognition, refunds, store),
                new TransferSequencer(journal, leases, recognition, refunds, signer));
    }

    public OpenTransfers open() {
        return journal.open();
    }

    public UncheckedTransfers unchecked() {
        return journal.unchecked();
    }
}
