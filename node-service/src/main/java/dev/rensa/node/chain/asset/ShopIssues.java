package dev.rensa.node.chain.asset;

import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StagedRows;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * What each shop has given and taken back, by the {@link ShopMark}s of issues and revocations.
 *
 * <p>Release 0.4 applies blocks without these rows, also after a rollback. So one row names the run of blocks that the
 * sums have, and {@link #stageMissing} extends it in both directions. For the same reason an audit cannot compare the
 * rows. Instead each answer compares their total with the state.
 */
public final class ShopIssues {

    /** Has the operations without a mark, so that all rows add up to the asset's totals. */
    public static final PublicKey NO_SHOP = PublicKey.ZERO;

    public static final ShopIndex INDEX = new ShopIndex(AssetIndex.ISSUES, ShopIssues::ofShop);

    private static final byte[] RUN_KEY = {(byte) AssetIndex.ISSUES};

    /** The work of one step, a few milliseconds. */
    private static final int BLOCKS_PER_STEP = 64;

    private static final int TRANSACTIONS_PER_STEP = 1_024;

    private ShopIssues() {}

    /**
     * The canonical blocks of a node.
     *
     * @param base the node has the bodies above this height
     */
    public record KeptBlocks(
            long base,
            long head,
            LongFunction<Optional<BlockHash>> hashes,
            Function<BlockHash, Optional<Block>> bodies) {

        private Optional<Block> at(long height) {
            return height > base && height <= head ? hashes.apply(height).flatMap(bodies) : Optional.empty();
        }
    }

    /** The blocks from {@code low} to {@code high}, which has this hash. */
    private record Run(long low, long high, BlockHash hash) {

        static Optional<Run> of(StorageReader storage) {
            return Optional.ofNullable(storage.get(AssetIndex.COLUMN, RUN_KEY))
                    .map(bytes -> Records.decode(
                            bytes,
                            in -> new Run(in.readU63(), in.readU63(), in.readFixed(BlockHash.LENGTH, BlockHash::of))));
        }

        Run with(Block next) {
            return next.height() > high ? new Run(low, next.height(), next.hash()) : new Run(next.height(), high, hash);
        }

        void stage(StorageBatch batch) {
            ByteWriter writer = new ByteWriter(2 * Long.BYTES + BlockHash.LENGTH);
            writer.writeU63(low).writeU63(high).writeFixed(hash);
            batch.put(AssetIndex.COLUMN, RUN_KEY, writer.toBytes());
        }
    }

    /** Adds a new head to a batch, unless blocks before it are still missing. */
    public static void stageConnected(Block block, StateReader state, StorageReader storage, StorageBatch batch) {
        if (!hasAssets(block)) {
            return;
        }
        BlockHash parent = block.header().parent();
        Run run = Run.of(storage).orElseGet(() -> new Run(block.height(), block.height() - 1, parent));
        if (run.hash().equals(parent)) {
            INDEX.stage(block, 1, state, storage, batch);
            run.with(block).stage(batch);
        }
    }

    /** Takes the head back, if the sums have it. */
    public static void stageDisconnected(Block block, StateReader state, StorageReader storage, StorageBatch batch) {
        Run.of(storage).filter(run -> run.hash().equals(block.hash())).ifPresent(run -> {
            INDEX.stage(block, -1, state, storage, batch);
            if (run.low() == run.high()) {
                batch.delete(AssetIndex.COLUMN, RUN_KEY);
            } else {
                new Run(run.low(), run.high() - 1, block.header().parent()).stage(batch);
            }
        });
    }

    /** Adds some blocks that the sums lack, the newer ones first. The batch stays empty if the node has none. */
    public static void stageMissing(KeptBlocks blocks, StateReader state, StorageReader storage, StorageBatch batch) {
        Run run = Run.of(storage).orElse(null);
        if (run == null) {
            blocks.at(blocks.head()).ifPresent(head -> stageConnected(head, state, storage, batch));
        } else if (run.high() < blocks.base()) {
            // The blocks in between are deleted, so their days stay incomplete.
            blocks.hashes()
                    .apply(blocks.base())
                    .ifPresent(hash -> new Run(run.low(), blocks.base(), hash).stage(batch));
        } else if (run.high() > blocks.head()
                || !blocks.hashes().apply(run.high()).equals(Optional.of(run.hash()))) {
            batch.deleteRange(AssetIndex.COLUMN, RUN_KEY, AssetIndex.endOf(RUN_KEY));
        } else {
            extend(run, blocks, state, new StagedRows(storage, batch), batch);
        }
    }

    private static void extend(Run stored, KeptBlocks blocks, StateReader state, StagedRows rows, StorageBatch batch) {
        Run run = stored;
        for (int count = 0, work = 0; count < BLOCKS_PER_STEP && work < TRANSACTIONS_PER_STEP; count++) {
            Optional<Block> next = blocks.at(run.high() < blocks.head() ? run.high() + 1 : run.low() - 1)
                    .filter(ShopIssues::hasAssets);
            if (next.isEmpty()) {
                break;
            }
            INDEX.stage(next.get(), 1, state, rows, batch);
            work += next.get().transactions().size();
            run = run.with(next.get());
        }
        if (!run.equals(stored)) {
            run.stage(batch);
        }
    }

    private static boolean hasAssets(Block block) {
        return block.header().version() >= RulesVersion.ASSETS;
    }

    private static Optional<Map.Entry<PublicKey, ShopFigures>> ofShop(AssetOperation operation) {
        PublicKey shop = ShopMark.in(operation).map(ShopMark::shop).orElse(NO_SHOP);
        return switch (operation) {
            case AssetOperation.Issue it -> Optional.of(Map.entry(shop, new ShopFigures(it.amount(), 0)));
            case AssetOperation.Revoke it -> Optional.of(Map.entry(shop, new ShopFigures(0, it.amount())));
            default -> Optional.empty();
        };
    }
}
