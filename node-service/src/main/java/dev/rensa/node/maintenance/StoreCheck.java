package dev.rensa.node.maintenance;

import dev.rensa.node.chain.ChainAudit;
import dev.rensa.node.chain.Consensus;
import dev.rensa.node.chain.StateCensus;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.store.Folders;
import dev.rensa.node.store.RocksStorage;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks a whole store: its files, its header tree, and all data derived from its canonical blocks. */
public final class StoreCheck {
    private final Genesis genesis;
    private final boolean signatures;
    private final ProgressBar progress;
    private final Consensus consensus;
    private long transactions;
    private long read;

    /**
     * Prepares a check.
     *
     * @param signatures whether the signatures are checked too, on all cores; they were when the blocks came
     * @param consensus the network's rules for headers
     */
    public StoreCheck(Genesis genesis, boolean signatures, ProgressBar progress, Consensus consensus) {
        this.genesis = genesis;
        this.signatures = signatures;
        this.progress = progress;
        this.consensus = consensus;
    }

    /**
     * Checks the store.
     *
     * @param scratch a directory that is created and deleted again; it takes about as much room as the store without
     *     its blocks
     * @throws MaintenanceException with the first inconsistency
     */
    public void run(RocksStorage storage, Path scratch) {
        try {
            Folders.delete(scratch);
            try (RocksStorage rebuilt = RocksStorage.open(scratch, false)) {
                check(storage, rebuilt);
            } finally {
                Folders.delete(scratch);
            }
        } catch (StorageException e) {
            throw new MaintenanceException("The store is inconsistent: " + e.getMessage() + ".");
        } catch (IOException e) {
            throw new MaintenanceException("The scratch directory " + scratch + " cannot be used: " + e.getMessage());
        }
    }

    private void check(RocksStorage storage, RocksStorage rebuilt) {
        if (ChainAudit.isJoining(storage)) {
            throw new MaintenanceException(
                    "This node is still joining from a snapshot: its accounts are incomplete. Start it, let"
                            + " it finish, stop it and verify again.");
        }
        progress.say("Verifying the checksums of all files …");
        storage.checkFiles();
        ChainAudit audit = new ChainAudit(genesis, storage, rebuilt, progress, consensus);
        long headers = audit.checkHeaders();
        long begin = audit.begin()
                .orElseThrow(() -> new MaintenanceException("This node has only the blocks above " + audit.baseHeight()
                        + ", and has no header yet that commits to accounts which can still be restored. Verify "
                        + "again some checkpoints later, with rensa.max-reorg-depth at least twice the checkpoint"
                        + " interval of " + genesis.checkpointInterval() + " blocks."));
        if (begin > 0) {
            progress.say("This node has only the blocks above " + audit.baseHeight() + ". The accounts after block "
                    + begin + " match the state root in a header. All later blocks are replayed on them.");
        }
        read = audit.baseHeight();
        BlockHash network = genesis.networkHash();
        OrderedPipeline.run(() -> next(audit), height -> load(audit, height, network), block -> {
            audit.replay(block);
            transactions += block.transactions().size();
        });
        StateCensus census = audit.compare();
        String assets = census.assets() == 0 ? "" : ", " + census.assets() + " assets with " + census.lots() + " lots";
        progress.say("The store is consistent: " + headers + " headers, " + audit.headHeight()
                + " blocks on the canonical chain with " + transactions + " transactions, " + census.accounts()
                + " accounts" + assets + "; signatures "
                + (signatures ? "checked." : "not checked (--signatures checks them too)."));
    }

    /**
     * The next height to read. Each block counts with the maximum size, because its size is unknown until it is read.
     */
    private OrderedPipeline.@Nullable Item<Long> next(ChainAudit audit) {
        return read == audit.headHeight() ? null : new OrderedPipeline.Item<>(++read, genesis.maxBlockBytes());
    }

    private Block load(ChainAudit audit, long height, BlockHash network) {
        Block block = audit.block(height);
        List<Transaction> all = block.transactions();
        for (int i = 0; signatures && i < all.size(); i++) {
            if (!all.get(i).isSignedFor(network)) {
                throw new StorageException(
                        "transaction " + i + " (" + all.get(i).id() + ") of block " + height + " (" + block.hash()
                                + ") is not signed by its sender");
            }
        }
        return block;
    }
}
