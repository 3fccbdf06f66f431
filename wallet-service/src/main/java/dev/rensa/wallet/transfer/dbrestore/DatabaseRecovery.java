package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.tracking.NonceHistory;
import dev.rensa.wallet.transfer.writer.AccountLeases;
import dev.rensa.wallet.transfer.writer.ForgottenPayments;
import dev.rensa.wallet.transfer.writer.NonceMismatch;
import dev.rensa.wallet.transfer.writer.NonceSync;
import dev.rensa.wallet.transfer.writer.Signer;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Creates the parts of this package for the writer and the tracker. */
public final class DatabaseRecovery implements ForgottenPayments.Factory {

    private final ForgottenStore store;
    private final ChainStore chainStore;
    private final TransferStore transfers;
    private final Signer signer;
    private final RequestMatcher matcher;
    private final RecoveryPhase phase;
    private final Executor background;
    private final ForgottenIndex index;

    public DatabaseRecovery(
            ForgottenStore store,
            ChainStore chainStore,
            TransferStore transfers,
            Signer signer,
            RequestMatcher matcher,
            RecoveryPhase phase,
            Executor background,
            Progress progress) {
        this.store = store;
        this.chainStore = chainStore;
        this.transfers = transfers;
        this.signer = signer;
        this.matcher = matcher;
        this.phase = phase;
        this.background = background;
        this.index = new ForgottenIndex(store, chainStore, signer, phase, background, progress.task("comparisons"));
    }

    @Override
    public ForgottenPayments create(
            TransferJournal journal, AccountLeases leases, NonceSync nonceSync, Consumer<PublicKey> resume) {
        Recognition recognition = new Recognition(journal.network(), store, transfers, signer, matcher, index, resume);
        return new ForgottenCheck(journal, leases, nonceSync, recognition, index, chainStore, phase);
    }

    @Override
    public NonceMismatch newMismatch() {
        return new NonceReconciliation(chainStore, store, index);
    }

    public NonceHistory nonceHistory(Network network, Nodes nodes, TransferWriter writer, Clock clock) {
        NonceSearch search = new NonceSearch(network.hash(), chainStore, store, clock, background);
        return new AccountHistory(network, nodes, store, search, writer);
    }

    public MempoolCheck mempoolCheck(Nodes nodes, Clock clock) {
        return new MempoolCheck(store, chainStore, transfers, nodes, phase, clock);
    }

    /** The latest disagreement between database and ledger that the writer has loaded. For the writer thread. */
    public Optional<DivergenceNotice> lastDivergence() {
        return index.lastDivergence();
    }
}
