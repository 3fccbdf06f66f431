package dev.rensa.node.chain;

import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.WriteGuard;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.genesis.Genesis;
import java.util.List;

/** Moves the chain onto the state of a {@link StateImport}, or back to block 0. Writer thread only. */
public final class SnapshotInstaller {
    private final Genesis genesis;
    private final ChainStorage storage;
    private final HeaderTree headers;
    private final Ledger ledger;
    private final BestBranch bestBranch;
    private final ForkChoice forkChoice;
    private final BodyIntake bodyIntake;
    private final StateImport imports;
    private final WriteGuard guard;

    SnapshotInstaller(
            Genesis genesis,
            ChainStorage storage,
            HeaderTree headers,
            Ledger ledger,
            BestBranch bestBranch,
            ForkChoice forkChoice,
            BodyIntake bodyIntake,
            StateImport imports,
            WriteGuard guard) {
        this.genesis = genesis;
        this.storage = storage;
        this.headers = headers;
        this.ledger = ledger;
        this.bestBranch = bestBranch;
        this.forkChoice = forkChoice;
        this.bodyIntake = bodyIntake;
        this.imports = imports;
        this.guard = guard;
    }

    /** Whether a checkpoint lies above the head and the base, and fits the stored headers. */
    public boolean mayBeginAt(BaseRules.ProvenBase base) {
        long height = base.header().height();
        if (height <= Math.max(ledger.head().height(), headers.lowest())) {
            return false;
        }
        return height > bestBranch.tip().height()
                ? base.canFollowTip()
                : base.header().hash().equals(bestBranch.hashAt(height));
    }

    /**
     * Gives up all blocks below a checkpoint, for which {@link #mayBeginAt} holds. The chain then awaits the state of this
     * checkpoint or a later one.
     */
    public void beginAt(BaseRules.ProvenBase base) {
        guard.writing(() -> {
            BlockHeader header = base.header();
            HeaderUpdate update = headers.update();
            Runnable whenStored = base.stage(
                    update.batch(), header.height() > bestBranch.tip().height());
            beginAt(HeaderRecord.unlinked(header), update);
            whenStored.run();
            return header;
        });
    }

    void beginAt(HeaderRecord first, HeaderUpdate update) {
        if (first.height() > bestBranch.tip().height()) {
            headers.tipHashes().forEach(update::removeTip);
            update.add(first);
            BestBranch.stageTip(first, update.batch());
        }
        headers.commitFrom(first.height(), update);
        bestBranch.beginAt(first);
    }

    /** Whether an import may begin or continue: no block would be lost by it, and no state root is being computed. */
    public boolean mayImport() {
        boolean isEmpty = ledger.head().height() == 0 || ledger.awaitsState();
        return imports.isUnderWay() || (isEmpty && ledger.stateRoots().isIdle());
    }

    /**
     * Makes the block of a complete import the head, if it lies on the branch of the best header.
     *
     * @return whether it does
     */
    public boolean install() {
        return guard.writing(() -> {
            HeaderRecord target = headers.require(imports.target().orElseThrow());
            if (!bestBranch.contains(target) || headers.isGone(target.height())) {
                return false;
            }
            HeaderUpdate update = headers.update();
            HeaderRecord base = imports.stageInstall(update);
            List<HeaderRecord> completed = bodyIntake.stageCompleted(base, update);
            ledger.install(update, base, imports.roots());
            imports.ended();
            bestBranch.restartAt(base);
            completed.forEach(forkChoice::offerComplete);
            forkChoice.restart();
            storage.sync();
            return true;
        });
    }

    /**
     * Undoes an import, so that blocks can be applied from block 0. Each call restores a few thousand entries. Once
     * started, it must be called until it is done. A crash leaves an empty import.
     *
     * @return whether it is done
     */
    public boolean undoImport() {
        return guard.writing(() -> {
            boolean done = imports.undo(genesis.entries());
            if (done) {
                ledger.accountsReplaced();
                imports.ended();
                if (!ledger.awaitsState()) {
                    forkChoice.returnToMissingRoot();
                }
                storage.sync();
            }
            return done;
        });
    }
}
