package dev.rensa.node.chain.asset;

import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.CalendarKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sums per shop: asset ‖ level ‖ index ‖ shop → {@link ShopFigures}. Like an asset's calendar
 * it has sums over 1, 32 and 1,024 days, so a long period costs little more than a month. The rows follow from blocks
 * and not from the state, so a node that joined from a snapshot has them only for later blocks.
 */
public final class ShopIndex {

    /** Holders choose the shop, so they could make a statement read any number of rows. */
    private static final int MAX_ROWS = 500_000;

    /** Shops whose sums are in memory at once, about 13 MB. */
    private static final int MAX_SHOPS = 100_000;

    private static final int PREFIX_BYTES = 1 + AssetId.LENGTH + 1 + Integer.BYTES;
    private static final int KEY_BYTES = PREFIX_BYTES + PublicKey.LENGTH;

    private final int keyByte;
    private final Function<AssetOperation, Optional<Map.Entry<PublicKey, ShopFigures>>> ofShop;

    ShopIndex(int keyByte, Function<AssetOperation, Optional<Map.Entry<PublicKey, ShopFigures>>> ofShop) {
        this.keyByte = keyByte;
        this.ofShop = ofShop;
    }

    /** The block's amounts by the keys of their rows. */
    private Map<byte[], ShopFigures> sums(Block block, StateReader state) {
        Map<byte[], ShopFigures> sums = new TreeMap<>(Arrays::compareUnsigned);
        Map<AssetId, Day> today = new HashMap<>();
        for (Transaction transaction : block.transactions()) {
            if (!(transaction instanceof AssetTransaction assets)) {
                continue;
            }
            for (AssetOperation operation : assets.operations()) {
                ofShop.apply(operation).ifPresent(shop -> {
                    Day day = today.computeIfAbsent(operation.asset(), asset -> dayOf(block, asset, state));
                    for (int level = 0; level < CalendarKey.LEVELS; level++) {
                        ByteWriter key = prefix(CalendarKey.covering(operation.asset(), level, day));
                        sums.merge(key.writeFixed(shop.getKey()).toBytes(), shop.getValue(), ShopFigures::plus);
                    }
                });
            }
        }
        return sums;
    }

    private static Day dayOf(Block block, AssetId asset, StateReader state) {
        return state.asset(asset)
                .orElseThrow(() -> new StorageException("the store is damaged: it lacks the asset " + asset))
                .definition()
                .dayAt(block.header().timestampMillis());
    }

    /**
     * Adds a block to a batch.
     *
     * @param sign 1, or -1 to take the block back
     * @param state one that has the block's assets
     */
    void stage(Block block, int sign, StateReader state, StorageReader storage, StorageBatch batch) {
        sums(block, state).forEach((key, amount) -> {
            ShopFigures sum = stored(storage, key).plus(amount.times(sign));
            if (sum.amount() < 0 || sum.undone() < 0) {
                throw new StorageException("the store is damaged: its sums per shop do not match the blocks");
            } else if (sum.equals(ShopFigures.ZERO)) {
                batch.delete(AssetIndex.COLUMN, key);
            } else {
                batch.put(AssetIndex.COLUMN, key, sum.toBytes());
            }
        });
    }

    private static ShopFigures stored(StorageReader storage, byte[] key) {
        byte[] row = storage.get(AssetIndex.COLUMN, key);
        return row == null ? ShopFigures.ZERO : Records.decode(row, ShopFigures::read);
    }

    /**
     * The amount of each shop in a period, both days included. If there are too many shops, the map is empty: the sum of
     * a shop is never cut short.
     */
    public Map<PublicKey, ShopFigures> byShop(StorageReader storage, AssetId asset, Day from, Day to) {
        Map<PublicKey, ShopFigures> shops = new HashMap<>();
        int[] rows = {0};
        for (byte[] first : prefixes(asset, from, to)) {
            storage.scanWhile(AssetIndex.COLUMN, first, AssetIndex.endOf(first), (key, value) -> {
                shops.merge(
                        PublicKey.of(key, PREFIX_BYTES), Records.decode(value, ShopFigures::read), ShopFigures::plus);
                return ++rows[0] <= MAX_ROWS && shops.size() <= MAX_SHOPS;
            });
            if (rows[0] > MAX_ROWS || shops.size() > MAX_SHOPS) {
                return Map.of();
            }
        }
        return shops;
    }

    /** The amount of one shop in a period. */
    public ShopFigures at(StorageReader storage, AssetId asset, Day from, Day to, PublicKey shop) {
        ShopFigures sum = ShopFigures.ZERO;
        for (byte[] prefix : prefixes(asset, from, to)) {
            sum = sum.plus(stored(storage, keyOf(prefix, shop)));
        }
        return sum;
    }

    /**
     * The amounts of the first shops after a key, in the order of their keys. It reads about {@code limit} rows of each
     * run of days, because a shop among the first of the period is also among the first of each run that has it.
     */
    public SequencedMap<PublicKey, ShopFigures> page(
            StorageReader storage, AssetId asset, Day from, Day to, @Nullable PublicKey after, int limit) {
        TreeMap<PublicKey, ShopFigures> shops = new TreeMap<>();
        for (byte[] prefix : prefixes(asset, from, to)) {
            // With one more byte, the key is the first that follows the row of that shop.
            byte[] first = after == null ? prefix : Arrays.copyOf(keyOf(prefix, after), KEY_BYTES + 1);
            storage.scanWhile(AssetIndex.COLUMN, first, AssetIndex.endOf(prefix), (key, value) -> {
                PublicKey shop = PublicKey.of(key, PREFIX_BYTES);
                shops.merge(shop, Records.decode(value, ShopFigures::read), ShopFigures::plus);
                return shops.size() <= limit || !shops.pollLastEntry().getKey().equals(shop);
            });
        }
        return shops;
    }

    /** The prefixes of the fewest runs of days that make up a period. */
    private List<byte[]> prefixes(AssetId asset, Day from, Day to) {
        List<byte[]> prefixes = new ArrayList<>();
        for (int day = from.number(); day <= to.number(); ) {
            int level = CalendarKey.LEVELS - 1;
            while (day % daysOf(level) != 0 || day + daysOf(level) - 1 > to.number()) {
                level--;
            }
            prefixes.add(
                    prefix(CalendarKey.covering(asset, level, new Day(day))).toBytes());
            day += daysOf(level);
        }
        return prefixes;
    }

    private static byte[] keyOf(byte[] prefix, PublicKey shop) {
        return new ByteWriter(KEY_BYTES).writeBytes(prefix).writeFixed(shop).toBytes();
    }

    private static int daysOf(int level) {
        return 1 << (CalendarKey.LEVEL_BITS * level);
    }

    private ByteWriter prefix(CalendarKey days) {
        ByteWriter writer = new ByteWriter(KEY_BYTES).writeU8(keyByte);
        days.writeName(writer);
        return writer;
    }
}
