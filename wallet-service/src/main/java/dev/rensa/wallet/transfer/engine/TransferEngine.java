package dev.rensa.wallet.transfer.engine;

import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Handicap;
import dev.rensa.wallet.transfer.LeaseStore;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.RequestMatcher;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.dbrestore.BackupRestore;
import dev.rensa.wallet.transfer.dbrestore.BlockTrigger;
import dev.rensa.wallet.transfer.dbrestore.DatabaseRecovery;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerAdoption;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerGuard;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerStore;
import dev.rensa.wallet.transfer.ledgerrestore.RenewedSales;
import dev.rensa.wallet.transfer.recovery.LossStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import dev.rensa.wallet.transfer.tracking.OutcomeLog;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.tracking.TrackerRecovery;
import dev.rensa.wallet.transfer.writer.FollowUpCommands;
import dev.rensa.wallet.transfer.writer.Outbox;
import dev.rensa.wallet.transfer.writer.OutcomeCounts;
import dev.rensa.wallet.transfer.writer.Payouts;
import dev.rensa.wallet.transfer.writer.Signer;
import dev.rensa.wallet.transfer.writer.SubmissionResults;
import dev.rensa.wallet.transfer.writer.TransactionBroadcaster;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;

/** Connects the writer, the broadcaster, the tracker and the recovery from restores. */
@Singleton
public final class TransferEngine implements AutoCloseable {

    private final TransferWriter writer;
    private final TransactionBroadcaster broadcaster;
    private final OutcomeCounts outcomeCounts;
    private final Tracker tracker;
    private final BlockTrigger trigger;
    private final RecoveryPhase phase;
    private final TransferReplacements replacements;
    private final Payouts payouts;
    private final BackupRestore backupRestore;
    private final LedgerAdoption adoption;

    /** Starts the writer and broadcaster threads. The caller runs {@link Tracker#round()}. */
    public TransferEngine(
            TransferStore store,
            ChainStore chainStore,
            ForgottenStore forgottenStore,
            LedgerStore ledgerStore,
            ReceivedStore received,
            PayoutStore payoutStore,
            LeaseStore leaseStore,
            LossStore losses,
            Wallets wallets,
            Nodes nodes,
            RequestMatcher matcher,
            Tracker.Settings settings,
            RequestLoad load,
            SecureRandom random,
            Clock clock,
            Progress progress) {
        Outbox outbox = new Outbox();
        this.phase = new RecoveryPhase(leaseStore, new RestoreReview(losses), settings.maxWait(), clock);
        Signer signer = new Signer(wallets);
        DatabaseRecovery database = new DatabaseRecovery(
                forgottenStore, chainStore, store, signer, matcher, phase, settings.background(), progress);
        this.writer = new TransferWriter(
                store,
                chainStore,
                leaseStore,
                settings.lease(),
                signer,
                database,
                new RenewedSales(store),
                random,
                clock,
                outbox,
                matcher,
                phase,
                () -> Handicap.of(nodes.usable().isEmpty(), wallets.isLocked()),
                progress);
        this.outcomeCounts = new OutcomeCounts(writer);
        writer.listeners().add(new OutcomeLog(nodes, settings.confirmations())::committed);
        FollowUpCommands followUps = new FollowUpCommands(writer, outbox);
        this.payouts = new Payouts(writer, payoutStore, followUps);
        this.replacements = new TransferReplacements(writer, outbox);
        this.broadcaster = new TransactionBroadcaster(nodes, outbox, new SubmissionResults(writer), load);
        this.trigger = new BlockTrigger(phase, writer, outbox, nodes);
        LedgerGuard guard = new LedgerGuard(chainStore, ledgerStore, settings.confirmations());
        nodes.require(guard);
        RecoveryCheck check = new RecoveryCheck(
                phase, nodes, store, chainStore, matcher, trigger, database.mempoolCheck(nodes, clock));
        TrackerRecovery recovery =
                new RecoveryWiring(check, database, guard, store, chainStore, ledgerStore, writer, nodes, clock);
        this.tracker =
                new Tracker(nodes, store, chainStore, received, writer, settings, outbox, phase, recovery, progress);
        this.backupRestore = new BackupRestore(writer, tracker, followUps, forgottenStore, chainStore, phase.review());
        this.adoption = new LedgerAdoption(tracker, writer, nodes, chainStore, ledgerStore);
    }

    @Produces
    @Singleton
    public TransferWriter writer() {
        return writer;
    }

    @Produces
    @Singleton
    public TransferReplacements replacements() {
        return replacements;
    }

    @Produces
    @Singleton
    public OutcomeCounts outcomeCounts() {
        return outcomeCounts;
    }

    @Produces
    @Singleton
    public Payouts payouts() {
        return payouts;
    }

    @Produces
    @Singleton
    public BackupRestore backupRestore() {
        return backupRestore;
    }

    @Produces
    @Singleton
    public LedgerAdoption adoption() {
        return adoption;
    }

    @Produces
    @Singleton
    public Tracker tracker() {
        return tracker;
    }

    @Produces
    @Singleton
    public RecoveryPhase phase() {
        return phase;
    }

    @Produces
    @Singleton
    public RestoreReview review() {
        return phase.review();
    }

    @Produces
    @Singleton
    public BlockTrigger trigger() {
        return trigger;
    }

    public TransactionBroadcaster broadcaster() {
        return broadcaster;
    }

    /** Beans are destroyed in no fixed order, and the writer needs the database's pool to release its accounts. */
    void stop(@Observes(notifyObserver = Reception.IF_EXISTS) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        close();
    }

    /** Stops both threads. Open transfers resume at the next start. */
    @Override
    public void close() {
        writer.close();
        broadcaster.close();
    }
}
