package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;

/** Everything that the writer thread holds in memory for one network. A failed commit discards it as a whole. */
public record WriterState(
        TransferJournal journal,
        AccountLeases leases,
        NonceSync nonceSync,
        TransferLoader loader,
        ForgottenPayments forgottenPayments,
        TransferAdmission admission,
        TransferSequencer sequencer,
        Verdicts verdicts,

        RecoveryPhase phase) {

    /** Loads the open transfers of the accounts that this replica holds. */
    static WriterState load(
            TransferJournal journal,
            AccountLeases leases,
            NonceSync nonceSync,
            TransferStore store,
            ChainStore chainStore,
            Signer signer,
            RequestMatcher matcher,
            ForgottenPayments forgottenPayments,
            SaleRenewal saleRenewal,
            RecoveryPhase phase) {
        Verdicts verdicts = new Verdicts(journal, forgottenPayments, store);

        RefundLimit refunds = new RefundLimit(journal.network(), chainStore);
        TransferLoader loader = new TransferLoader(journal, leases, store);
        loader.loadAll();
        return new WriterState(
                journal,
                leases,
                nonceSync,
                loader,
                forgottenPayments,
                new TransferAdmission(journal, leases, nonceSync, forgottenPayments, refunds, store, matcher),
                new TransferSequencer(journal, leases, verdicts, refunds, signer, forgottenPayments, saleRenewal),
                verdicts,
                phase);
    }

    public OpenTransfers open() {
        return journal.open();
    }

    public UncheckedTransfers unchecked() {
        return journal.unchecked();
    }
}
