package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.RecoveryPhase;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.TransferStore;

/** Everything that the writer thread holds in memory for one network. A failed commit discards it as a whole. */
public record WriterState(
        TransferJournal journal,
        AccountLeases leases,
        TransferLoader loader,
        Recognition recognition,
        TransferAdmission admission,
        TransferSequencer sequencer,
        Verdicts verdicts,
        RenewedSales renewedSales,
        RecoveryPhase phase) {

    /** Loads the open transfers of the accounts that this replica holds. */
    static WriterState load(
            TransferJournal journal,
            AccountLeases leases,
            TransferStore store,
            ReconciliationStore reconciliation,
            Signer signer,
            RequestMatcher matcher,
            ForgottenIndex forgotten,
            RecoveryPhase phase) {
        Recognition recognition = new Recognition(journal.network(), reconciliation, store, signer, matcher, forgotten);
        Verdicts verdicts = new Verdicts(journal, recognition, phase, store);
        RenewedSales renewed = new RenewedSales(journal.network(), store);
        RefundLimit refunds = new RefundLimit(journal.network(), reconciliation);
        TransferLoader loader = new TransferLoader(journal, leases, store);
        loader.loadAll();
        return new WriterState(
                journal,
                leases,
                loader,
                recognition,
                new TransferAdmission(journal, leases, recognition, refunds, store, phase),
                new TransferSequencer(journal, leases, verdicts, refunds, signer, phase, renewed),
                verdicts,
                renewed,
                phase);
    }

    public OpenTransfers open() {
        return journal.open();
    }

    public UncheckedTransfers unchecked() {
        return journal.unchecked();
    }
}
