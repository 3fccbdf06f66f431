package dev.rensa.node.chain.asset;

import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.HashedKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.SymbolState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies of lots, standings, symbols and holds under keys that can be listed in order. */
public final class AssetIndex {

    /** The table of all indexes of assets. Its other keys are ASCII. */
    public static final Column COLUMN = Column.META;

    /** Holder ‖ asset → standing, and holder ‖ asset ‖ last day → amount. */
    private static final int HOLDINGS = 0xa0;

    /** Symbol → asset. */
    private static final int SYMBOLS = 0xa1;

    /** See {@link Redemptions}. */
    static final int REDEMPTIONS = 0xa2;

    /** See {@link SaleReversals}. */
    static final int REVERSALS = 0xa3;

    /** See {@link ShopIssues}. */
    static final int ISSUES = 0xa4;

    private static final int HOLDER_END = 1 + PublicKey.LENGTH;

    private AssetIndex() {}

    /** The first key of all indexes. */
    public static byte[] firstKey() {
        return new byte[] {(byte) HoldIndex.HOLDS};
    }

    /** The first key after the indexes that follow from the state alone. The later ones follow from blocks. */
    public static byte[] endOfCopies() {
        return new byte[] {(byte) (SYMBOLS + 1)};
    }

    /** The first key after the indexes that every release with assets writes. */
    public static byte[] endKey() {
        return new byte[] {(byte) (REVERSALS + 1)};
    }

    /** Adds the rows of changed entries to a batch. Empty entries delete theirs. */
    public static void stage(List<? extends StateEntry> changed, StorageBatch batch) {
        for (StateEntry entry : changed) {
            switch (entry) {
                case Lot lot -> stage(holdingKey(lot.stateKey()), lot, batch);
                case Standing standing -> stage(holdingKey(standing.stateKey()), standing, batch);
                case SymbolState symbol -> stage(symbolKey(symbol.stateKey().symbol()), symbol, batch);
                case OpenHold hold -> HoldIndex.stage(hold, batch);
                default -> {
                    // Other entries are read only by their keys.
                }
            }
        }
    }

    private static void stage(byte[] key, HashedEntry entry, StorageBatch batch) {
        if (entry.isEmpty()) {
            batch.delete(COLUMN, key);
        } else {
            ByteWriter content = new ByteWriter(AssetId.LENGTH);
            entry.writeContent(content);
            batch.put(COLUMN, key, content.toBytes());
        }
    }

    /** Deletes all indexes, if there are any. */
    public static void stageClear(StorageReader storage, StorageBatch batch) {
        byte[] end = {(byte) (ISSUES + 1)};
        storage.scanWhile(COLUMN, firstKey(), end, (_, _) -> {
            batch.deleteRange(COLUMN, firstKey(), end);
            return false;
        });
    }

    /**
     * Assets in the order of their symbols.
     *
     * @param after a symbol; the empty text begins the list
     */
    public static List<AssetId> assets(StorageReader storage, String after, int limit) {
        List<AssetId> assets = new ArrayList<>();
        storage.scanWhile(COLUMN, next(symbolKey(after)), new byte[] {(byte) (SYMBOLS + 1)}, (_, value) -> {
            assets.add(Records.decode(value, AssetId::read));
            return assets.size() < limit;
        });
        return assets;
    }

    /**
     * The lots and standings of an account: by asset, and for each the standing and then the lots by last day.
     *
     * @param asset null for all
     * @param after the {@link #position} of an entry; no bytes begin the list
     */
    public static List<HashedEntry> holdings(
            StorageReader storage, PublicKey holder, @Nullable AssetId asset, byte[] after, int limit) {
        byte[] ofHolder =
                new ByteWriter(HOLDER_END).writeU8(HOLDINGS).writeFixed(holder).toBytes();
        byte[] first = asset == null ? ofHolder : holdingKey(new StandingKey(holder, asset));
        byte[] resumed = next(new ByteWriter(HOLDER_END + after.length)
                .writeBytes(ofHolder)
                .writeBytes(after)
                .toBytes());
        byte[] from = Arrays.compareUnsigned(first, resumed) > 0 ? first : resumed;
        byte[] end = endOf(first);
        List<HashedEntry> entries = new ArrayList<>();
        if (Arrays.compareUnsigned(from, end) < 0) {
            storage.scanWhile(COLUMN, from, end, (key, value) -> {
                entries.add(holding(holder, key, value));
                return entries.size() < limit;
            });
        }
        return entries;
    }

    /** The place of a lot or a standing in its account's list. It stays valid when the entry is deleted. */
    public static byte[] position(HashedEntry holding) {
        byte[] key = holdingKey(holding.stateKey());
        return Arrays.copyOfRange(key, HOLDER_END, key.length);
    }

    private static HashedEntry holding(PublicKey holder, byte[] key, byte[] value) {
        ByteReader name = new ByteReader(key, HOLDER_END, key.length - HOLDER_END);
        return Records.decode(value, content -> {
            AssetId asset = AssetId.read(name);
            return name.remaining() == 0
                    ? new Standing(new StandingKey(holder, asset), content.readFlag(), content.readFlag())
                    : new Lot(new LotKey(holder, asset, Day.read(name)), content.readU63());
        });
    }

    private static byte[] holdingKey(HashedKey key) {
        ByteWriter writer = new ByteWriter(HOLDER_END + AssetId.LENGTH + Day.BYTES).writeU8(HOLDINGS);
        key.writeName(writer);
        return writer.toBytes();
    }

    private static byte[] symbolKey(String symbol) {
        return new ByteWriter(1 + symbol.length())
                .writeU8(SYMBOLS)
                .writeBytes(symbol.getBytes(StandardCharsets.US_ASCII))
                .toBytes();
    }

    /** The first key after this one. */
    static byte[] next(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** The first key after all that begin with a prefix. */
    static byte[] endOf(byte[] prefix) {
        int length = prefix.length;
        while (prefix[length - 1] == (byte) 0xff) {
            length--;
        }
        byte[] end = Arrays.copyOf(prefix, length);
        end[length - 1]++;
        return end;
    }
}
