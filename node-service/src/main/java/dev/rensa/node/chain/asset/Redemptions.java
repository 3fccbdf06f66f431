package dev.rensa.node.chain.asset;

import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetOperation;
import java.util.Map;
import java.util.Optional;

/** What was redeemed and refunded at each shop. */
public final class Redemptions {

    public static final ShopIndex INDEX = new ShopIndex(AssetIndex.REDEMPTIONS, Redemptions::ofShop);

    private Redemptions() {}

    /**
     * Adds the redemptions and refunds of a block to a batch, and its rows of {@link SaleReversals}.
     *
     * @param state one that has the block's assets
     */
    public static void stageConnected(Block block, StateReader state, StorageReader storage, StorageBatch batch) {
        INDEX.stage(block, 1, state, storage, batch);
        SaleReversals.stageConnected(block, batch);
    }

    /** Takes them back. */
    public static void stageDisconnected(Block block, StateReader state, StorageReader storage, StorageBatch batch) {
        INDEX.stage(block, -1, state, storage, batch);
        SaleReversals.stageDisconnected(block, batch);
    }

    private static Optional<Map.Entry<PublicKey, ShopFigures>> ofShop(AssetOperation operation) {
        return switch (operation) {
            case AssetOperation.Redeem it -> Optional.of(Map.entry(it.shop(), new ShopFigures(it.amount(), 0)));
            case AssetOperation.Refund it -> Optional.of(Map.entry(it.shop(), new ShopFigures(0, it.amount())));
            default -> Optional.empty();
        };
    }
}
