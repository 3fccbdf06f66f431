package dev.rensa.wallet.transfer.engine;

import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.dbrestore.DatabaseRecovery;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerGuard;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerRollback;
import dev.rensa.wallet.transfer.ledgerrestore.LedgerStore;
import dev.rensa.wallet.transfer.ledgerrestore.LostTransferCheck;
import dev.rensa.wallet.transfer.ledgerrestore.RefundedSales;
import dev.rensa.wallet.transfer.ledgerrestore.Repayments;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.tracking.FollowedChain;
import dev.rensa.wallet.transfer.tracking.ForkFinder;
import dev.rensa.wallet.transfer.tracking.TrackerRecovery;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.time.Clock;
import java.util.Optional;

/** Gives the tracker the recovery of both kinds: from a database that went back, and from a ledger that did. */
record RecoveryWiring(
        RecoveryCheck check,
        DatabaseRecovery database,
        LedgerGuard guard,
        TransferStore transfers,
        ChainStore chainStore,
        LedgerStore ledgerStore,
        TransferWriter writer,
        Nodes nodes,
        Clock clock)
        implements TrackerRecovery {

    @Override
    public Parts partsFor(Network network, FollowedChain recorded, ForkFinder forks, Assets assets, Task monitor) {
        RefundedSales sales = new RefundedSales(transfers, chainStore);
        LostTransferCheck lostCheck = new LostTransferCheck(transfers, writer, monitor, this::lastDivergence);
        return new Parts(
                new LedgerRollback(network, recorded, forks, guard, ledgerStore, writer),
                new Repayments(transfers, sales, lostCheck, writer, assets, nodes, clock),
                database.nonceHistory(network, nodes, writer, clock));
    }

    @Override
    public void followed(Network network) {
        guard.noteServed(network);
    }

    @Override
    public void update(RecoveryPhase.State before, Round round) {
        check.update(
                before,
                round,
                () -> writer.run(
                        round.network().hash(),
                        state -> state.forgottenPayments().refresh()));
    }

    @Override
    public void withoutNode() {
        check.withoutNode();
    }

    @Override
    public void roundEnded() {
        guard.noteDispute(nodes);
    }

    @Override
    public boolean hasStuckSales() {
        return check.hasStuckSales();
    }

    @Override
    public Optional<DivergenceNotice> lastDivergence() {
        return database.lastDivergence();
    }
}
