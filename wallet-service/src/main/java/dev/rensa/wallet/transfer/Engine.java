package dev.rensa.wallet.transfer;

import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.received.ReceivedStore;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Connects the writer, the broadcaster and the tracker. */
public final class Engine implements AutoCloseable {

    private final TransferWriter writer;
    private final TransactionBroadcaster broadcaster;
    private final Tracker tracker;
    private final TransferReplacements replacements;
    private final Payouts payouts;
    private final Restoration restoration;

    /** Starts the writer and broadcaster threads. The caller runs {@link Tracker#round()}. */
    public Engine(
            TransferStore store,
            ReconciliationStore reconciliation,
            ReceivedStore received,
            PayoutStore payoutStore,
            LaneStore lanes,
            Wallets wallets,
            Nodes nodes,
            Tracker.Settings settings,
            SecureRandom random,
            Clock clock) {
        AtomicReference<Outcomes> outcomes = new AtomicReference<>();
        // The broadcaster gets transfers from the writer, so the writer exists before the first report.
        this.broadcaster = new TransactionBroadcaster(
                nodes,
                report -> Objects.requireNonNull(outcomes.get(), "set below").enter(report));
        this.writer = new TransferWriter(
                store,
                reconciliation,
                lanes,
                settings.lease(),
                new Signer(wallets),
                random,
                clock,
                broadcaster::deliver);
        FollowUpCommands followUps = new FollowUpCommands(writer, broadcaster::deliver);
        this.payouts = new Payouts(writer, payoutStore, followUps);
        this.replacements = new TransferReplacements(writer, broadcaster::deliver);
        outcomes.set(new Outcomes(writer));
        this.tracker =
                new Tracker(nodes, store, reconciliation, received, writer, clock, settings, broadcaster::deliver);
        this.restoration = new Restoration(writer, tracker, followUps);
    }

    public TransferWriter writer() {
        return writer;
    }

    public TransferReplacements replacements() {
        return replacements;
    }

    public Payouts payouts() {
        return payouts;
    }

    public Restoration restoration() {
        return restoration;
    }

    public Tracker tracker() {
        return tracker;
    }

    /** Stops both threads. Open transfers resume at the next start. */
    @Override
    public void close() {
        writer.close();
        broadcaster.close();
    }
}
